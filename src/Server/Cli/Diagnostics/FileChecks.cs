using System.Data.Common;
using System.Globalization;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;

namespace Jarvis.Server.Cli;

/// <summary>Checks the data folder: permissions, free space, databases, keys and the event log's hash chain.</summary>
internal static class FileChecks
{
    private const long LowSpaceBytes = 1L << 30;
    private const long CriticalSpaceBytes = 100L << 20;
    private const string AccessAdvice =
        "the file may be intact: check its owner, the free space, and that the file system is mounted read-write";
    private const UnixFileMode GroupAndOtherAccess = (UnixFileMode)0b111_111;
    private static readonly TimeSpan ChainVerificationTimeout = TimeSpan.FromSeconds(30);

    public static IEnumerable<CheckResult> CheckFolder(DataFolder data)
    {
        if (!Directory.Exists(data.Path) && !PathAccess.IsDenied(data.Path))
        {
            yield return new(
                CheckStatus.Warn,
                $"Data folder: {data.Path} does not exist yet",
                "the server creates it on first start; to use an existing folder, specify --data DIR"
            );
            yield break;
        }

        if (!CanRead(data))
        {
            yield return new(CheckStatus.Fail, $"Data folder: this user cannot read {data.Path}", OwnerAdvice(data));
            yield break;
        }

        yield return CheckWritable(data);
        if (!OperatingSystem.IsWindows())
        {
            yield return CheckPermissions(data);
        }

        var free = new DriveInfo(data.Path).AvailableFreeSpace;
        var text = string.Create(CultureInfo.InvariantCulture, $"Disk: {free / (1 << 20):N0} MiB free for {data.Path}");
        yield return free >= LowSpaceBytes
            ? new(CheckStatus.Ok, text)
            : new(
                free < CriticalSpaceBytes ? CheckStatus.Fail : CheckStatus.Warn,
                text,
                "free up space, or lower Events:KeepDays"
            );
    }

    public static IEnumerable<CheckResult> CheckDatabases(DataFolder data, IReadOnlyList<Schema> schemas)
    {
        if (!CanRead(data))
        {
            yield break;
        }

        var losses = DataFiles.FindLosses(data);
        foreach (var lost in losses)
        {
            yield return new(CheckStatus.Fail, $"Data loss: {lost.Problem}", $"stop the server and {lost.Remedy}");
        }

        if (SigningKey.FindProblem(data.File("signing.key")) is { } problem)
        {
            yield return new(CheckStatus.Fail, $"Signing key: {problem}", "the server does not start with this file");
        }

        if (File.Exists(data.File("tls/ca.pem")) && DataFiles.GetKeyLength(data.File("tls/ca.key")) is null or 0)
        {
            yield return new(
                CheckStatus.Fail,
                "Data loss: tls/ca.key is missing, empty or unreadable",
                $"restore it from a backup, or delete {data.File("tls")} to create a new certificate authority"
            );
        }

        foreach (var key in Directory.GetFiles(data.Path, "*.key").Where(file => DataFiles.GetKeyLength(file) is null))
        {
            yield return new(CheckStatus.Fail, $"Key {Path.GetFileName(key)}: cannot be read", OwnerAdvice(data));
        }

        var versions = schemas.ToDictionary(s => s.Owner, s => s.Steps.Count, StringComparer.Ordinal);
        foreach (var file in Directory.EnumerateFiles(data.Path, "*.db").Order(StringComparer.Ordinal))
        {
            if (!losses.Exists(lost => lost.Name == Path.GetFileName(file)))
            {
                yield return CheckDatabase(data, file, versions);
            }
        }
    }

    public static CheckResult CheckEventChain(DataFolder data, CancellationToken cancellationToken)
    {
        if (
            Directory.Exists(data.Path)
            && (!CanRead(data) || DataFiles.FindLosses(data).Exists(lost => lost.Database == DataFiles.Events))
        )
        {
            return new(CheckStatus.Warn, "Events: not verified", "fix the problems above, then run doctor again");
        }

        if (DataFiles.Inspect(data, DataFiles.Events).Absence is not null)
        {
            return new(CheckStatus.Ok, "Events: none yet");
        }

        using var timeout = new CancellationTokenSource(ChainVerificationTimeout, TimeProvider.System);
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, cancellationToken);
        try
        {
            var result = OfflineEventVerifier.Verify(data, linked.Token);
            return result.Ok
                ? new(CheckStatus.Ok, string.Create(CultureInfo.InvariantCulture, $"Events: {result.Rows:N0} verified"))
                : new(
                    CheckStatus.Fail,
                    $"Events: the hash chain is broken at {result.BrokenAt}: {result.Reason}",
                    "the file was modified or corrupted; compare it with an earlier backup"
                );
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            return new(
                CheckStatus.Warn,
                $"Events: too many to verify within {Durations.FormatSeconds(ChainVerificationTimeout)}",
                "to verify the whole log, call GET /api/events/verify on the running server"
            );
        }
        catch (Exception e)
            when (e is DbException or InvalidDataException or IOException or UnauthorizedAccessException)
        {
            var isAccessProblem =
                e is UnauthorizedAccessException || (e is DbException sqlite && IsAccessError(sqlite));
            return new(
                CheckStatus.Fail,
                $"Events: {e.Message}",
                isAccessProblem ? AccessAdvice : "restore events.db and events.key from a backup"
            );
        }
    }

    [System.Runtime.Versioning.UnsupportedOSPlatform("windows")]
    private static CheckResult CheckPermissions(DataFolder data)
    {
        List<string> exposed;
        try
        {
            exposed = Directory
                .EnumerateDirectories(data.Path)
                .Where(folder => Path.GetFileName(folder) != DataFiles.LostAndFound)
                .SelectMany(folder => Directory.EnumerateFiles(folder, "*", SearchOption.AllDirectories))
                .Concat(Directory.EnumerateFiles(data.Path))
                .Where(IsSecret)
                .Prepend(data.Path)
                .Where(f => (File.GetUnixFileMode(f) & GroupAndOtherAccess) != 0)
                .ToList();
        }
        catch (UnauthorizedAccessException e)
        {
            return new(CheckStatus.Fail, $"Permissions: {e.Message}", OwnerAdvice(data));
        }
        catch (IOException e)
        {
            return new(
                CheckStatus.Warn,
                $"Permissions: not checked: {e.Message}",
                "remove broken links, then run doctor again"
            );
        }

        return exposed.Count == 0
            ? new(CheckStatus.Ok, "Permissions: owner only")
            : new(
                CheckStatus.Warn,
                $"Permissions: other users can access {string.Join(", ", exposed.Take(5))}{(exposed.Count > 5 ? " …" : "")}",
                $"chmod -R go= {data.Path}"
            );
    }

    private static CheckResult CheckWritable(DataFolder data)
    {
        var probe = data.File($"doctor-{Guid.NewGuid():N}.new");
        try
        {
            File.WriteAllText(probe, "");
            File.Delete(probe);
            return new(CheckStatus.Ok, $"Data folder: {data.Path} is writable");
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return new(
                CheckStatus.Fail,
                $"Data folder: {data.Path} is not writable: {e.Message}",
                WriteAdvice(data, e)
            );
        }
    }

    internal static string WriteAdvice(DataFolder data, Exception error)
    {
        if (StorageFailure.IsReadOnlyMount(error))
        {
            return "the file system is mounted read-only: check the kernel log for disk errors, then remount it read-write";
        }

        return StorageFailure.IsDiskFull(error) ? "the disk is full: free up space" : OwnerAdvice(data);
    }

    private static string OwnerAdvice(DataFolder data) =>
        $"change the owner to the user that runs the server: chown -R USER {data.Path}";

    private static bool IsAccessError(DbException error) =>
        !StorageFailure.IsDamage(error) && StorageFailure.Describe(error) is not null;

    private static bool CanRead(DataFolder data)
    {
        try
        {
            _ = Directory.GetFiles(data.Path);
            _ = DataInventory.Read(data);
            return true;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return false;
        }
    }

    private static CheckResult CheckDatabase(DataFolder data, string file, Dictionary<string, int> supportedVersions)
    {
        var name = Path.GetFileName(file);
        if (DataFiles.Inspect(data, name).Error is { } error && IsAccessError(error))
        {
            return new(CheckStatus.Fail, $"Database {name}: {error.Message}", AccessAdvice);
        }

        if (DatabaseInspector.FindDamage(file) is { } damage)
        {
            return new(
                CheckStatus.Fail,
                $"Database {name}: {damage}",
                "stop the server and restore a backup: jarvis restore FILE --replace; without one, see docs/guide/data.md"
            );
        }

        var storedVersions = DatabaseInspector.ReadVersions(file);
        var newer = storedVersions.FirstOrDefault(v =>
            v.Value > supportedVersions.GetValueOrDefault(v.Key, int.MaxValue)
        );
        if (newer.Key is not null)
        {
            return new(
                CheckStatus.Fail,
                $"Database {name}: schema '{newer.Key}' is at version {newer.Value}, but this release "
                    + $"supports only up to {supportedVersions[newer.Key]}",
                "reinstall the newer release, or restore a backup"
            );
        }

        return new(
            CheckStatus.Ok,
            $"Database {name}: intact, {(storedVersions.Count == 0 ? "no tables" : string.Join(", ", storedVersions.Select(v => $"{v.Key} {v.Value}")))}"
        );
    }

    private static bool IsSecret(string file) =>
        Path.GetExtension(file) is ".key" or ".db" || file.Contains("token", StringComparison.OrdinalIgnoreCase);
}
