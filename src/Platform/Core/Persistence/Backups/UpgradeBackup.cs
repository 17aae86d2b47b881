using System.Text.RegularExpressions;
using Microsoft.Extensions.Options;

namespace Jarvis.Platform.Core;

/// <summary>Backs up the data folder before the first migration of an upgrade. Not thread-safe: <see cref="StorageGuard"/>
/// serializes the calls.</summary>
public sealed partial class UpgradeBackup(
    DataFolder folder,
    IEnumerable<SchemaTarget> allTargets,
    IOptions<DataOptions> options,
    TimeProvider time,
    ILogger<UpgradeBackup> log
)
{
    /// <summary>The subfolder of the data folder that is used when there is no <c>backups</c> folder beside it.</summary>
    internal const string FallbackFolder = "upgrade-backups";

    /// <summary>Exists from the backup until the last migration. Lines: archive, versions in it, target versions.</summary>
    internal const string Marker = "upgrade-in-progress";

    private const string DailySubfolder = "daily";
    private const string Prefix = "jarvis-pre-upgrade-";

    [Limit("Time between two attempts at the backup before an upgrade")]
    private static readonly TimeSpan RetryInterval = TimeSpan.FromMinutes(1);
    private readonly List<SchemaTarget> _targets = [.. allTargets];
    private bool _backedUp;
    private string? _failure;
    private long _failedAt;

    /// <summary>The partial archive or the staging folder of a backup that was killed.</summary>
    [GeneratedRegex($@"^{Prefix}[0-9]{{8}}-[0-9]{{6}}\.tar\.gz\.[0-9a-f]{{32}}(\.d|\.secrets)?\z")]
    private static partial Regex LeftoverName { get; }

    /// <exception cref="IOException">The database needs a migration and the backup failed.</exception>
    internal void BeforeMigration(string database, IReadOnlyDictionary<string, long> versions)
    {
        if (NeedsMigration(database, versions))
        {
            EnsureBackup($"{database} was not migrated");
        }
    }

    /// <summary>
    /// Runs before plain-text secrets are encrypted, which the previous release cannot read. No backup is needed for a
    /// file that an operator wrote into a folder that is already encrypted. Call this while holding the folder lock.
    /// </summary>
    /// <exception cref="IOException">The backup failed.</exception>
    internal void BeforeEncryption()
    {
        var databases = DataFiles
            .Databases.Select(name => (Name: name, DataFiles.Inspect(folder, name, recover: true).Versions))
            .Where(database => database.Versions.Count > 0)
            .ToList();
        if (
            databases.Exists(database => NeedsMigration(database.Name, database.Versions))
            || (databases.Count > 0 && !HasEncryptedSecrets())
        )
        {
            EnsureBackup("the secrets were not encrypted");
        }
    }

    // The previous release replaces a TLS server key that it cannot read.
    private bool HasEncryptedSecrets() =>
        SecretFileScanner.Scan(folder.Path).Exists(file => file is { IsEncrypted: true, Name: not "tls/server.key" });

    private void EnsureBackup(string consequence)
    {
        if (_backedUp || !options.Value.BackupBeforeMigration)
        {
            return;
        }

        if (_failure is null || time.GetElapsedTime(_failedAt) >= RetryInterval)
        {
            try
            {
                var archive = CreateOrReuse();
                _backedUp = true;
                _failure = null;
                LogBackedUp(archive, folder.Path);
                return;
            }
            catch (Exception e) when (e is BackupException or IOException or UnauthorizedAccessException)
            {
                _failure = e.Message;
                _failedAt = time.GetTimestamp();
            }
        }

        throw new IOException(
            $"{consequence} because the pre-upgrade backup failed: {_failure.TrimEnd('.')}. "
                + $"Fix the cause, choose another Data:BackupFolder, or set Data:BackupBeforeMigration to false; "
                + $"see docs/guide/upgrading.md"
        );
    }

    /// <summary>Ends the upgrade once no database needs a migration, and deletes the oldest archives and any leftovers.</summary>
    internal void AfterMigration()
    {
        if (
            ReadMarker() is not [var archive, _, _]
            || DataFiles.Databases.Any(name => NeedsMigration(name, DataFiles.Inspect(folder, name).Versions))
        )
        {
            return;
        }

        File.Delete(folder.File(Marker));
        _backedUp = false;
        if (Path.GetDirectoryName(archive) is not { } directory || !Directory.Exists(directory))
        {
            return;
        }

        // The new archive is kept even if the clock was wrong when it was named.
        var expired = Directory
            .GetFiles(directory, $"{Prefix}*.tar.gz")
            .Where(file => file != archive)
            .OrderDescending(StringComparer.Ordinal)
            .Skip(options.Value.KeepUpgradeBackups - 1);
        foreach (var file in expired)
        {
            File.Delete(file);
        }

        foreach (var file in Directory.GetFiles(directory).Where(IsLeftover))
        {
            File.Delete(file);
        }

        foreach (var staging in Directory.GetDirectories(directory).Where(IsLeftover))
        {
            Directory.Delete(staging, recursive: true);
        }

        static bool IsLeftover(string path) => LeftoverName.IsMatch(Path.GetFileName(path));
    }

    // A new database has nothing to back up, and a database of a newer release is refused without a migration.
    private bool NeedsMigration(string database, IReadOnlyDictionary<string, long> versions)
    {
        var targets = _targets.Where(target => target.Database == database).ToList();
        return versions.Count > 0
            && targets.Exists(target => versions.GetValueOrDefault(target.Owner) < target.Version)
            && !targets.Exists(target => versions.GetValueOrDefault(target.Owner) > target.Version);
    }

    private string CreateOrReuse()
    {
        var current = string.Join(
            ' ',
            DataFiles
                .Databases.SelectMany(name => DataFiles.Inspect(folder, name).Versions)
                .Select(version => $"{version.Key}={version.Value}")
                .Concat(HasEncryptedSecrets() ? ["secrets=1"] : [])
        );
        var target = string.Join(' ', _targets.Select(schema => $"{schema.Owner}={schema.Version}"));
        string? superseded = null;
        if (ReadMarker() is [var earlier, var before, var after] && after == target && File.Exists(earlier))
        {
            // The previous release could not restore a backup of a half-migrated folder.
            if (before != current)
            {
                return earlier;
            }

            superseded = earlier;
        }

        var archive = NewArchivePath(CreateBackupFolder());
        var product = ProductVersion.Text;
        // The stores open synchronously, before the server accepts requests.
        var backup = new DataFolderBackup(folder, time) { SkipsDamagedHistory = true };
        var (_, manifest, _) = backup.CreateAsync(archive, product, CancellationToken.None).GetAwaiter().GetResult();
        if (File.Exists(folder.File(DataFiles.History)) && manifest.Files.All(file => file.Path != DataFiles.History))
        {
            LogHistorySkipped();
        }

        try
        {
            DataInventory.WriteLines(folder, Marker, [archive, current, target]);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // Otherwise every retry on a read-only data folder would leave another archive.
            File.Delete(archive);
            throw;
        }

        if (superseded is not null && Path.GetFileName(superseded).StartsWith(Prefix, StringComparison.Ordinal))
        {
            File.Delete(superseded);
        }

        return archive;
    }

    private string[] ReadMarker() => File.Exists(folder.File(Marker)) ? File.ReadAllLines(folder.File(Marker)) : [];

    private string NewArchivePath(string directory)
    {
        for (var stamp = time.GetUtcNow(); ; stamp = stamp.AddSeconds(1))
        {
            var name = $"{Prefix}{Timestamps.FormatForName(stamp)}.tar.gz";
            var path = Path.Combine(directory, name);
            if (!File.Exists(path))
            {
                return path;
            }
        }
    }

    /// <summary>The folders that may hold pre-upgrade or daily backups.</summary>
    internal IEnumerable<string> ListFolders() =>
        new[] { GetConfiguredFolder(), GetSiblingFolder(), folder.File(FallbackFolder) }
            .OfType<string>()
            .SelectMany(path => new string?[] { path, Path.Combine(path, DailySubfolder) })
            .Append(ResolvePath(options.Value.DailyBackupFolder))
            .OfType<string>();

    /// <summary>Returns the folder of the daily backups, and creates it if necessary.</summary>
    internal string CreateDailyFolder()
    {
        var path = ResolvePath(options.Value.DailyBackupFolder) ?? Path.Combine(CreateBackupFolder(), DailySubfolder);
        DataFolderBackup.CreatePrivateFolder(path);
        return path;
    }

    private static string? ResolvePath(string? setting) =>
        string.IsNullOrWhiteSpace(setting) ? null : Path.TrimEndingDirectorySeparator(Path.GetFullPath(setting.Trim()));

    private string? GetConfiguredFolder() => ResolvePath(options.Value.BackupFolder);

    // A folder next to /data would be on a container's temporary root file system.
    private string? GetSiblingFolder() =>
        Path.GetFileName(folder.Path) == "data" && Directory.GetParent(folder.Path) is { Parent: not null } parent
            ? Path.Combine(parent.FullName, "backups")
            : null;

    private string CreateBackupFolder()
    {
        if (GetConfiguredFolder() is { } configured)
        {
            DataFolderBackup.CreatePrivateFolder(configured);
            return configured;
        }

        if (GetSiblingFolder() is { } sibling)
        {
            try
            {
                DataFolderBackup.CreatePrivateFolder(sibling);
                return sibling;
            }
            catch (Exception e) when (e is IOException or UnauthorizedAccessException && !Path.Exists(sibling))
            {
                if (!Directory.Exists(folder.File(FallbackFolder)))
                {
                    LogUsingFallback(sibling, e.Message);
                }
            }
        }

        var fallback = folder.File(FallbackFolder);
        DataFolderBackup.CreatePrivateFolder(fallback);
        return fallback;
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Created a backup before migrating the databases. "
            + "To roll back, stop Jarvis, run 'jarvis restore {Archive} --replace --data {Folder}' and then "
            + "install the previous release"
    )]
    private partial void LogBackedUp(string archive, string folder);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Cannot create {Folder}, so backups are stored in the data folder: {Reason}"
    )]
    private partial void LogUsingFallback(string folder, string reason);

    [LoggerMessage(Level = LogLevel.Warning, Message = "history.db is damaged and is not in the pre-upgrade backup")]
    private partial void LogHistorySkipped();
}
