using Jarvis.Monitoring.Reports;
using Jarvis.Platform.Search;

namespace Jarvis.Maintenance.Capacity;

internal static class CapacitySetup
{
    public static void AddCapacity(this IHostApplicationBuilder builder)
    {
        builder
            .Services.AddSingleton<StorageOutlookService>()
            .AddSingleton<HaStateReader>()
            .AddSingleton<ReplicationRunner>()
            .AddSingleton<IIntegrationStatus, HaIntegrationStatus>()
            .AddSingleton<IWeeklyReportSection, StorageTrendSection>();
    }
}
