using System.IO.Enumeration;
using System.Security.Cryptography;
using System.Text.RegularExpressions;
using Microsoft.Data.Sqlite;

namespace Jarvis.Platform.Core;

/// <summary>Backs up the data folder to a single archive. The server may be running.</summary>
public sealed partial class DataFolderBackup(DataFolder folder, TimeProvider time)
{
    private const string StagingPrefix = "backup-staging-";
    private const UnixFileMode OwnerReadWrite = UnixFileMode.UserRead | UnixFileMode.UserWrite;

    /// <summary>Leaves out a damaged metrics history instead of failing.</summary>
    internal bool SkipsDamagedHistory { get; init; }

    /// <summary>Encrypts the whole archive. If null, the recovery key encrypts the secret files.</summary>
    internal string? Passphrase { get; init; }

    /// <summary>Lets an encrypted archive include the keyring in a form that needs no external key.</summary>
    internal SecretProtector? Protector { get; init; }

    /// <summary>The absolute paths of files outside the data folder to include as secrets.</summary>
    internal IReadOnlyList<string> ConfigurationFiles { get; init; } = [];

    private string Extension => Passphrase is null ? ".tar.gz" : ".tar.gz.enc";

    /// <param name="target">
    /// The archive, which must not exist. If it is a folder, a timestamped archive is created in it.
    /// </param>
    /// <param name="product">The version of Jarvis.</param>
    /// <param name="cancellationToken">Cancels the backup and deletes partial files.</param>
    /// <returns>The archive's path, its manifest, and the symbolic links that were skipped.</returns>
    /// <exception cref="BackupException">The backup failed.</exception>
    public async Task<(string File, BackupManifest Manifest, IReadOnlyList<string> Links)> CreateAsync(
        string target,
        string product,
        CancellationToken cancellationToken
    )
    {
        if (!Directory.Exists(folder.Path))
        {
            throw new BackupException($"the data folder {folder.Path} does not exist. Specify it with --data DIR.");
        }

        var now = time.GetUtcNow();
        target = Path.GetFullPath(target);
        if (Directory.Exists(target))
        {
            target = Path.Combine(target, $"jarvis-{Timestamps.FormatForName(now)}{Extension}");
        }

        if (PathAccess.IsDenied(target))
        {
            throw new BackupException(DescribeDeniedTarget(target));
        }

        if (File.Exists(target))
        {
            throw new BackupException($"{target} already exists. Specify another file, or a folder.");
        }

        if (
            Path.GetRelativePath(folder.Path, target) is var relativePath
            && !relativePath.StartsWith("..", StringComparison.Ordinal)
            && relativePath != target
            && !relativePath.StartsWith($"{UpgradeBackup.FallbackFolder}/", StringComparison.Ordinal)
        )
        {
            throw new BackupException($"{target} is inside the data folder. Specify a file outside it.");
        }

        if (!target.EndsWith(Extension, StringComparison.Ordinal))
        {
            throw new BackupException(
                $"{target} is not a folder, and a file name must end in {Extension}. "
                    + $"Create the folder, or change the file name."
            );
        }

        if (!Directory.Exists(Path.GetDirectoryName(target)))
        {
            throw new BackupException(
                $"the folder {Path.GetDirectoryName(target)} does not exist. Create it, or specify another."
            );
        }

        var tempFile = $"{target}.{Guid.NewGuid():N}";
        var stagingFolder = $"{tempFile}.d";
        string? secretsFolder = null;
        try
        {
            if (Passphrase is not null)
            {
                stagingFolder = CreateLocalStagingFolder(folder);
            }

            CreatePrivateFolder(stagingFolder);
            secretsFolder = Passphrase is null ? CreateLocalStagingFolder(folder) : stagingFolder;
            var staged = new StagedFiles(stagingFolder, secretsFolder);
            await CopyAsync(staged, cancellationToken);
            var files = staged.Files;
            if (files.Count == 0)
            {
                throw new BackupException($"{folder.Path} is empty. Specify the data folder with --data DIR.");
            }

            foreach (var file in ConfigurationFiles)
            {
                StageFile(file, BackupContents.ConfigurationFolder + file, isSecret: true, staged);
            }

            var externalKeyId = new SecretProtector(stagingFolder).GetStoredExternalKeyId();
            var keyring = externalKeyId is null ? null : ExportKeyring(stagingFolder, files);
            var manifest = new BackupManifest(BackupManifest.BasicFormat, product, now, files, staged.Tables)
            {
                ExternalKeyId = keyring is null ? externalKeyId : null,
            };
            var writer = new BackupArchiveWriter(path =>
                keyring is not null && path == Keyring.FileName
                    ? new MemoryStream(keyring)
                    : File.OpenRead(staged.GetCopy(path))
            );
            if (Passphrase is null)
            {
                var key = LoadRecoveryKey();
                await writer.WriteAsync(tempFile, manifest, key, staged.SecretPaths, cancellationToken);
                manifest = manifest with { RecoveryKeyId = key.Id };
            }
            else
            {
                await writer.WriteAsync(tempFile, manifest, Passphrase, cancellationToken);
            }

            File.Move(tempFile, target, overwrite: false);
            return (target, manifest, [.. ListEntries(links: true).Select(folder.File)]);
        }
        catch (UnauthorizedAccessException) when (!Directory.Exists(stagingFolder))
        {
            throw new BackupException(DescribeDeniedTarget(target));
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or SqliteException)
        {
            throw new BackupException($"cannot create {target}: {e.Message}");
        }
        finally
        {
            File.Delete(tempFile);
            foreach (var staging in new[] { secretsFolder, stagingFolder }.Where(Directory.Exists))
            {
                Directory.Delete(staging!, recursive: true);
            }
        }
    }

    /// <summary>Returns the uncompressed size of the files that a backup copies.</summary>
    internal long GetDataSize() =>
        ListEntries(links: false)
            .Where(path => !IsTransient(path))
            .Select(path => new FileInfo(folder.File(path)))
            .Sum(file => file.Exists ? file.Length : 0);

    /// <summary>Deletes the temporary files of killed backups, in the folder of the archives and in the data folder.</summary>
    internal void DeleteLeftovers(string targetFolder)
    {
        // A newer one can belong to a command that is still running.
        var abandonedBefore = time.GetUtcNow().AddHours(-1).UtcDateTime;
        var leftovers = new DirectoryInfo(targetFolder)
            .GetFileSystemInfos()
            .Where(entry => TemporaryName.IsMatch(entry.Name))
            .Concat(new DirectoryInfo(folder.Path).GetDirectories($"{StagingPrefix}*"))
            .Where(entry => entry.LastWriteTimeUtc < abandonedBefore);
        foreach (var entry in leftovers)
        {
            if (entry is DirectoryInfo directory)
            {
                directory.Delete(recursive: true);
            }
            else
            {
                entry.Delete();
            }
        }
    }

    [GeneratedRegex(@"^jarvis-[0-9]{8}-[0-9]{6}\.tar\.gz\.[0-9a-f]{32}(\.d|\.secrets)?\z")]
    private static partial Regex TemporaryName { get; }

    private RecoveryKey LoadRecoveryKey()
    {
        try
        {
            return RecoveryKey.LoadOrCreate(folder);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new BackupException(
                $"cannot use the recovery key ({e.Message.TrimEnd('.')}). 'jarvis backup --encrypt' works without it."
            );
        }
    }

    private static string DescribeDeniedTarget(string target) =>
        $"cannot create {target}: permission denied for user {Environment.UserName}. "
        + "Specify a folder that this user can write to.";

    // The unencrypted copies must not touch the target's storage, which may be a network share.
    internal static string CreateLocalStagingFolder(DataFolder folder)
    {
        try
        {
            var path = folder.File($"{StagingPrefix}{Guid.NewGuid():N}.new");
            CreatePrivateFolder(path);
            return path;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return Directory.CreateTempSubdirectory(StagingPrefix).FullName;
        }
    }

    /// <summary>
    /// Returns the keyring without its external key and updates its manifest entry. It exists only in memory and in
    /// the encrypted archive. Null for a plain archive, or if the external key is not configured.
    /// </summary>
    private byte[]? ExportKeyring(string stagingFolder, List<BackupManifestEntry> files)
    {
        if (Passphrase is null || Protector?.Export(Path.Combine(stagingFolder, Keyring.FileName)) is not { } keyring)
        {
            return null;
        }

        var index = files.FindIndex(file => file.Path == Keyring.FileName);
        files[index] = files[index] with
        {
            Bytes = keyring.Length,
            Sha256 = Convert.ToHexStringLower(SHA256.HashData(keyring)),
        };
        return keyring;
    }

    // Creates each level separately, because .NET applies the mode only to the last one.
    internal static void CreatePrivateFolder(string path)
    {
        if (Directory.Exists(path))
        {
            return;
        }

        if (Path.GetDirectoryName(path) is { Length: > 0 } parent)
        {
            CreatePrivateFolder(parent);
        }

        if (OperatingSystem.IsWindows())
        {
            Directory.CreateDirectory(path);
        }
        else
        {
            Directory.CreateDirectory(path, OwnerReadWrite | UnixFileMode.UserExecute);
        }
    }

    // jarvis.db and its related files are copied under the change lock, so that they are consistent. The other
    // databases are independent and may be large, so they are copied after the lock is released.
    private async Task CopyAsync(StagedFiles staged, CancellationToken cancellationToken)
    {
        var deferred = new List<string>();
        using (await folder.LockForBackupAsync(cancellationToken))
        {
            foreach (var path in ListEntries(links: false).Where(p => !DataFolder.IsLockFile(p) && !IsTransient(p)))
            {
                Copy(path, path == AppDb.Name ? null : deferred);
            }
        }

        foreach (var path in deferred)
        {
            Copy(path, null);
        }

        staged.Files.Sort((a, b) => string.CompareOrdinal(a.Path, b.Path));

        void Copy(string path, List<string>? deferTo)
        {
            cancellationToken.ThrowIfCancellationRequested();
            try
            {
                if (deferTo is not null && DatabaseInspector.IsDatabase(folder.File(path)))
                {
                    deferTo.Add(path);
                }
                else
                {
                    StageFile(folder.File(path), path, BackupContents.NeedsRecoveryKey(folder.Path, path), staged);
                }
            }
            catch (Exception e) when (e is FileNotFoundException or DirectoryNotFoundException)
            {
                // A temporary file that was renamed or deleted in the meantime.
            }
            catch (Exception e)
                when (e is BackupException or SqliteException && SkipsDamagedHistory && path == DataFiles.History)
            {
                // The caller detects this from the manifest, which does not list the file.
            }
        }
    }

    private static void StageFile(string file, string path, bool isSecret, StagedFiles staged)
    {
        if (isSecret)
        {
            staged.SecretPaths.Add(path);
        }

        var copy = staged.GetCopy(path);
        CreatePrivateFolder(Path.GetDirectoryName(copy)!);
        if (!DatabaseInspector.IsDatabase(file))
        {
            CopyPlain(file, copy);
        }
        else
        {
            DatabaseInspector.Copy(file, copy);
            if (DatabaseInspector.FindDamage(copy) is { } damage)
            {
                throw new BackupException(
                    $"{file} is damaged ({damage}). Run 'jarvis doctor' for details. Nothing was written."
                );
            }

            staged.Tables[path] = DatabaseInspector.ReadVersions(copy);
        }

        var mode = OperatingSystem.IsWindows() ? OwnerReadWrite : File.GetUnixFileMode(file);
        staged.Files.Add(BackupManifestEntry.Create(path, copy, mode));
    }

    /// <summary>
    /// Lists either the files or the symbolic links, as sorted relative paths. Links are not followed.
    /// </summary>
    private IEnumerable<string> ListEntries(bool links) =>
        new FileSystemEnumerable<string>(
            folder.Path,
            (ref FileSystemEntry entry) =>
                Path.GetRelativePath(folder.Path, entry.ToFullPath()).Replace(Path.DirectorySeparatorChar, '/'),
            new()
            {
                RecurseSubdirectories = true,
                AttributesToSkip = 0,
                IgnoreInaccessible = false,
            }
        )
        {
            ShouldIncludePredicate = (ref FileSystemEntry entry) =>
                IsLink(ref entry) == links && (links || !entry.IsDirectory),
            ShouldRecursePredicate = (ref FileSystemEntry entry) =>
                !IsLink(ref entry)
                && entry.FileName is not DataFiles.LostAndFound
                && !entry.FileName.StartsWith(StagingPrefix, StringComparison.Ordinal),
        }.Order(StringComparer.Ordinal);

    private static bool IsLink(ref FileSystemEntry entry) => entry.Attributes.HasFlag(FileAttributes.ReparsePoint);

    // The demo recreates its keys and pipes at each start, and reading a pipe would block forever. Cached speech can be
    // synthesized again.
    private static bool IsTransient(string path) =>
        path.StartsWith("demo/ssh/", StringComparison.Ordinal)
        || path.StartsWith("phrases/", StringComparison.Ordinal)
        || path.StartsWith($"{UpgradeBackup.FallbackFolder}/", StringComparison.Ordinal)
        || path.StartsWith($"{DataFiles.Quarantine}/", StringComparison.Ordinal)
        || path.StartsWith($"{BackupContents.ConfigurationFolder}/", StringComparison.Ordinal)
        || path == UpgradeBackup.Marker
        || path.EndsWith("-wal", StringComparison.Ordinal)
        || path.EndsWith("-shm", StringComparison.Ordinal)
        || path.EndsWith("-journal", StringComparison.Ordinal)
        || path.EndsWith(".new", StringComparison.Ordinal)
        || path.EndsWith(".cache", StringComparison.Ordinal);

    private static void CopyPlain(string from, string to)
    {
        using var source = new FileStream(from, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete);
        using var target = new FileStream(to, FileMode.CreateNew, FileAccess.Write);
        source.CopyTo(target);
    }

    private sealed class StagedFiles(string stagingFolder, string secretsFolder)
    {
        public List<BackupManifestEntry> Files { get; } = [];

        public HashSet<string> SecretPaths { get; } = new(StringComparer.Ordinal);

        public SortedDictionary<string, IReadOnlyDictionary<string, long>> Tables { get; } =
            new(StringComparer.Ordinal);

        public string GetCopy(string path) =>
            Path.Combine(SecretPaths.Contains(path) ? secretsFolder : stagingFolder, path);
    }
}
