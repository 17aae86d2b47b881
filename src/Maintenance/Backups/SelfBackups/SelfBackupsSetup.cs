using Jarvis.Platform.Core;

namespace Jarvis.Maintenance.Backups;

/// <summary>Registers the daily backup of Jarvis and its recovery key.</summary>
internal static class SelfBackupsSetup
{
    public static void AddSelfBackups(this IHostApplicationBuilder builder) =>
        builder
            .Services.AddSingleton<RecoveryKeyService>()
            .AddSingleton<ConfigurationCopies>()
            .AddWorker<DailyBackupWorker>()
            .AddWorker<DailyBackupMonitor>()
            .AddWorker<PlainBackupWorker>();
}
