using Jarvis.Server.Platform.Persistence.Backups;
using Jarvis.Server.Platform.Workers;

namespace Jarvis.Server.Backups.SelfBackups;

/// <summary>Registers the server's side of <c>jarvis backup</c>.</summary>
internal static class SelfBackupsSetup
{
    public static void AddSelfBackups(this IHostApplicationBuilder builder) =>
        builder
            .Services.AddSingleton(BackupTimer.ForThisProcess())
            .AddSingleton<RecoveryKeyService>()
            .AddWorker<BackupTimerMonitor>()
            .AddWorker<PlainBackupWorker>();
}
