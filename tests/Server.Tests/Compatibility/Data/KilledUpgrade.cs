using Jarvis.Platform.Core;
using Jarvis.Server.Tests.Server.Cli;

namespace Jarvis.Server.Tests.Compatibility.Data;

/// <summary>The stages of the first start after an upgrade, in their order.</summary>
public enum UpgradeStage
{
    WritingBackup,
    BackedUp,
    Migrating,

    /// <summary><c>jarvis.db</c> is migrated, but the converted secret files still exist.</summary>
    Committed,
}

/// <summary>Starts the server's process on the data of an earlier release, and kills it with SIGKILL during the upgrade.</summary>
internal static class KilledUpgrade
{
    /// <summary>A secret that the migration moves into the database.</summary>
    public const string ConvertedFile = "clusters/lab.token";

    /// <summary>Opening the database writes less than this to the write-ahead log.</summary>
    private const int MigrationLogBytes = 64 * 1024;
    private const double ClockSpeed = 0.01;

    /// <summary>The kill comes at the stage or shortly after it, but always before the upgrade has ended.</summary>
    public static async Task RunAsync(DataFolder data, string backups, DateTimeOffset writtenAt, UpgradeStage stage)
    {
        using var server = Start(data, backups, writtenAt);
        await Polling.UntilAsync("the backup", () =>
            Directory.Exists(backups) && Directory.GetFiles(backups).Length > 0
        );

        // The backup has released this lock. The server waits for it before it deletes the converted files, and so starts
        // no worker.
        using var changeLock = await data.LockForChangeAsync(TestContext.Current.CancellationToken);
        await Polling.UntilAsync($"the stage {stage}", () => HasReached(data, stage));
        await server.KillAsync();

        Assert.True(File.Exists(data.File(ConvertedFile)), "The upgrade ended before the kill.");
    }

    private static JarvisProcess Start(DataFolder data, string backups, DateTimeOffset writtenAt)
    {
        // With this origin, the slow clock shows the time at which the data was written, so that nothing in it expires.
        var age = TimeProvider.System.GetUtcNow() - writtenAt;
        var origin = writtenAt - (age * ClockSpeed / (1 - ClockSpeed));
        return new(
            [
                "serve",
                $"--Server:Port={TestPorts.Next()}",
                $"--Data:Folder={data.Path}",
                $"--Data:BackupFolder={backups}",
                "--Agent:Claude:KeyVariable=",
                FormattableString.Invariant($"--Demo:ClockSpeed={ClockSpeed}"),
                $"--Demo:ClockOrigin={origin:O}",
            ],
            // The stored hosted model has a public address, which a test must never resolve.
            ("https_proxy", $"http://127.0.0.1:{TestPorts.Next()}")
        );
    }

    private static bool HasReached(DataFolder data, UpgradeStage stage)
    {
        var log = new FileInfo(data.File($"{AppDb.Name}-wal"));
        var isMigrating = log.Exists && log.Length > MigrationLogBytes;
        return stage switch
        {
            UpgradeStage.WritingBackup => true,
            UpgradeStage.BackedUp => File.Exists(data.File(UpgradeBackup.Marker)),
            UpgradeStage.Migrating => isMigrating,
            _ => isMigrating && !OfflineAppDb.NeedsMigration(data),
        };
    }
}
