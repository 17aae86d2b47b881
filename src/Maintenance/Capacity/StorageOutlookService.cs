using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;

namespace Jarvis.Maintenance.Capacity;

/// <summary>Forecasts the usage of storages from the metric history, as the storage forecast alert does.</summary>
internal sealed class StorageOutlookService(MetricHistory history, TimeProvider time)
{
    private const int MaxPoints = 400;
    private static readonly TimeSpan Window = TimeSpan.FromDays(14);
    private static readonly TimeSpan CacheDuration = TimeSpan.FromMinutes(10);

    private readonly ConditionalWeakTable<LiveCluster, ConcurrentDictionary<string, CachedSeries>> _series = [];

    /// <param name="storage">The storage.</param>
    /// <param name="times">The times of the samples.</param>
    /// <param name="usedBytes">The storage's usage at those times.</param>
    public static StorageOutlook Create(
        StorageView storage,
        IReadOnlyList<DateTimeOffset> times,
        IReadOnlyList<double?> usedBytes
    )
    {
        IReadOnlyList<StorageNodeStatus> nodes = storage.Node is { } node
            ? [new(node, storage.Status)]
            : [.. storage.OnNodes.Select(n => new StorageNodeStatus(n.Node, n.Status))];
        if (storage is not { Total: > 0, Free: { } free } || !Forecast.HasEnoughSamples(times, usedBytes))
        {
            return new(storage.Id, StorageTrend.Unknown, null, null, nodes);
        }

        return Forecast.FromSamples(times, usedBytes) is { } forecast
            ? new(storage.Id, StorageTrend.Growing, forecast.PerDay, forecast.DaysLeft(free), nodes)
            : new(storage.Id, StorageTrend.Stable, null, null, nodes);
    }

    public async Task<StorageOutlookList> GetAsync(LiveCluster cluster, CancellationToken cancellationToken)
    {
        List<StorageOutlook> items = [];
        foreach (var storage in cluster.Current.View.Storages)
        {
            var series = await ReadAsync(cluster, storage.Id, cancellationToken);
            items.Add(Create(storage, series?.Times ?? [], series?.Values[Metric.Disk] ?? []));
        }

        return new(items);
    }

    /// <summary>Drops the cached history, after its past has changed.</summary>
    public void Invalidate(LiveCluster cluster) => _series.Remove(cluster);

    /// <summary>Returns null if the history cannot be read.</summary>
    public async Task<HistorySeries?> ReadAsync(LiveCluster cluster, string id, CancellationToken cancellationToken)
    {
        var cache = _series.GetOrCreateValue(cluster);
        if (cache.TryGetValue(id, out var cached) && time.GetElapsedTime(cached.ReadAt) < CacheDuration)
        {
            return cached.Series;
        }

        try
        {
            var now = time.GetUtcNow();
            var series = await history.ReadAsync(
                cluster.Key,
                ResourceRef.Storage(id),
                [Metric.Disk],
                now - Window,
                now,
                MaxPoints,
                cancellationToken
            );
            cache[id] = new(series, time.GetTimestamp());
            return series;
        }
        catch (HistoryUnavailableException)
        {
            return null;
        }
    }

    private sealed record CachedSeries(HistorySeries Series, long ReadAt);
}
