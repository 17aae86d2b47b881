using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;

namespace Jarvis.Maintenance.Capacity;

/// <summary>Reports file systems of guests that are forecast to be full within days.</summary>
[AlertKind(AlertKinds.DiskForecast, "is forecast to run out of disk space")]
internal sealed class DiskForecastCheck(MetricHistory history, GuestFileSystems fileSystems, TimeProvider time)
    : IAlertCheck
{
    public TimeSpan Interval => PeriodicChecks.BackgroundInterval;

    public async Task<IReadOnlyList<AlertCondition>?> EvaluateAsync(
        AlertCheckContext context,
        CancellationToken cancellationToken
    )
    {
        var cluster = context.Cluster;
        var now = time.GetUtcNow();
        var forecaster = new DiskForecaster(
            vmid => fileSystems.GetUsage(cluster, vmid),
            (series, token) => ForecastHistory.ReadAsync(history, cluster, series, now, token)
        );
        try
        {
            return await forecaster.CheckAsync(
                cluster.Current.View,
                context.Settings,
                context.Previous,
                cancellationToken
            );
        }
        catch (HistoryUnavailableException)
        {
            return null;
        }
    }
}
