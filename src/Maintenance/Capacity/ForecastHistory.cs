using Jarvis.Integrations.Clusters;

namespace Jarvis.Maintenance.Capacity;

internal static class ForecastHistory
{
    private const int MaxPoints = 400;

    [Limit("History that a forecast uses")]
    private static readonly TimeSpan Window = TimeSpan.FromDays(14);

    /// <summary>Returns the used bytes of a series over the last two weeks.</summary>
    /// <exception cref="HistoryUnavailableException">The history cannot be read. It reports its own failure.</exception>
    public static Task<HistorySeries> ReadAsync(
        MetricHistory history,
        LiveCluster cluster,
        string series,
        DateTimeOffset now,
        CancellationToken cancellationToken
    ) => history.ReadAsync(cluster.Key, series, [Metric.Disk], now - Window, now, MaxPoints, cancellationToken);
}
