using Jarvis.Platform.Core;

namespace Jarvis.Integrations.Clusters;

public static class HistorySetup
{
    /// <summary>Registers the metric history. Its file is opened in the background.</summary>
    public static IHostApplicationBuilder AddMetricHistory(this IHostApplicationBuilder builder)
    {
        builder.Services.AddWorker<MetricHistory>();
        return builder;
    }
}
