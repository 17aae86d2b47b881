using Jarvis.Monitoring.Reports;
using Jarvis.Platform.Core;

namespace Jarvis.Maintenance.Backups;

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
