using Jarvis.Server.Platform.Configuration;
using Jarvis.Server.Platform.Persistence.Backups;
using Jarvis.Server.Platform.Workers;

namespace Jarvis.Server.Backups.SelfBackups;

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
