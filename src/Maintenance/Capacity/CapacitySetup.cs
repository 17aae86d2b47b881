using Jarvis.Server.Capacity.HighAvailability;
using Jarvis.Server.Monitoring.HealthChecks.Reports;
using Jarvis.Server.Search;

namespace Jarvis.Server.Capacity;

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
