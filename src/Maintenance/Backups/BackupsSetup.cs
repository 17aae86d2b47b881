using Jarvis.Server.Backups.Actions;
using Jarvis.Server.Backups.Alerts;
using Jarvis.Server.Backups.Coverage;
using Jarvis.Server.Backups.Evaluation;
using Jarvis.Server.Backups.Inventory;
using Jarvis.Server.Backups.Jobs;
using Jarvis.Server.Backups.Recovery;
using Jarvis.Server.Monitoring.HealthChecks.Reports;
using Jarvis.Server.Platform.Telemetry;

namespace Jarvis.Server.Backups;

internal static class BackupsSetup
{
    public static IHostApplicationBuilder AddBackups(this IHostApplicationBuilder builder)
    {
        builder
            .Services.AddSingleton<BackupLister>()
            .AddSingleton<BackupDataReader>()
            .AddSingleton<BackupTaskHistory>()
            .AddSingleton<BackupStatusReader>()
            .AddSingleton<BackupCreator>()
            .AddSingleton<BackupVolumeReader>();
        builder.Services.AddSingleton<MonitoredBackups>().AddSingleton<IGaugeSource, BackupGaugeSource>();
        builder.Services.AddSingleton<DatastoreDamageLinker>();
        builder.Services.AddSingleton<BackupEvaluatorFactory>().AddSingleton<BackupCoverageService>();
        builder.Services.AddSingleton<BackupConfigReader>();
        builder.Services.AddSingleton<BackupOwnerChecker>().AddSingleton<CoverageSourceReader>();
        builder.Services.AddSingleton<SharedNamespaceDetector>();
        builder.Services.AddSingleton<BackupJobService>();
        builder.Services.AddSingleton<RestoreCandidateFinder>();
        builder.Services.AddSingleton<IWeeklyReportSection, BackupReportSection>();
        return builder;
    }
}
