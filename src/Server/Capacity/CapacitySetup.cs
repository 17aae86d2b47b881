using Jarvis.Server.Monitoring.HealthChecks.Reports;

namespace Jarvis.Server.Capacity;

internal static class CapacitySetup
{
    public static void AddCapacity(this IHostApplicationBuilder builder)
    {
        builder
            .Services.AddSingleton<StorageOutlookService>()
            .AddSingleton<IWeeklyReportSection, StorageTrendSection>();
        builder.Services.ConfigureHttpJsonOptions(o =>
            o.SerializerOptions.TypeInfoResolverChain.Insert(0, CapacityJson.Default)
        );
    }
}
