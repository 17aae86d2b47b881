using Jarvis.Integrations.Clusters;

namespace Jarvis.Monitoring.Problems;

/// <summary>
/// A period in which a threshold would have been exceeded, with the worst value. <c>To</c> is null if it is still
/// exceeded.
/// </summary>
public sealed record ThresholdBreach(DateTimeOffset From, DateTimeOffset? To, AlertSeverity Severity, double Worst);

/// <summary>
/// The alerts that a threshold would have raised since <c>KnownFrom</c>, the start of the available history.
/// </summary>
public sealed record ThresholdReplayResult(
    string Measure,
    string Cluster,
    string Target,
    AlertThreshold Limit,
    DateTimeOffset? KnownFrom,
    IReadOnlyList<ThresholdBreach> Alerts
);

/// <summary>Tests candidate thresholds against metric history.</summary>
internal sealed class ThresholdReplayer(MetricHistory history, GuestFileSystems fileSystems, TimeProvider time)
{
    private const int MaxPoints = 3000;

    /// <summary>Returns null for measures that have no history.</summary>
    public static Metric? GetMetric(Measure measure)
    {
        if (measure == Measure.NodeCpu)
        {
            return Metric.Cpu;
        }

        if (measure == Measure.NodeMemory || measure == Measure.GuestMemory)
        {
            return Metric.Memory;
        }

        if (measure == Measure.NodeDisk || measure == Measure.GuestDisk || measure == Measure.Storage)
        {
            return Metric.Disk;
        }

        return null;
    }

    /// <exception cref="HistoryUnavailableException">The history cannot be read.</exception>
    public async Task<ThresholdReplayResult> RunAsync(
        LiveCluster cluster,
        string target,
        Measure measure,
        AlertThreshold threshold,
        int days,
        CancellationToken cancellationToken
    )
    {
        var now = time.GetUtcNow();
        var metric = GetMetric(measure)!.Value;
        var mount = measure == Measure.GuestDisk ? FindFullestVmMount(cluster, target) : null;
        var series = await ReadAsync(mount?.Series ?? target);
        var values = series.Values[metric];
        if (measure == Measure.NodeMemory)
        {
            values = SubtractCache(values, (await ReadAsync(HistorySampleBuilder.GetArcSeries(target))).Values[metric]);
        }

        var capacity =
            metric is Metric.Cpu ? 1 : mount?.Usage.TotalBytes ?? GetCapacity(cluster.Current, target, metric);
        return new(
            measure.Name,
            cluster.Key,
            target,
            threshold,
            series.FirstKnownTime,
            capacity is { } total ? FindBreaches(series.Times, values, total, measure, threshold) : []
        );

        Task<HistorySeries> ReadAsync(string name) =>
            history.ReadAsync(cluster.Key, name, [metric], now.AddDays(-days), now, MaxPoints, cancellationToken);
    }

    /// <summary>The alert leaves out the ZFS cache wherever its size is known, and so must the replay.</summary>
    private static List<double?> SubtractCache(IReadOnlyList<double?> used, IReadOnlyList<double?> cache) =>
        [.. used.Select((bytes, index) => bytes - (cache.ElementAtOrDefault(index) ?? 0))];

    internal static IReadOnlyList<ThresholdBreach> FindBreaches(
        IReadOnlyList<DateTimeOffset> times,
        IReadOnlyList<double?> values,
        double capacity,
        Measure measure,
        AlertThreshold threshold
    )
    {
        List<ThresholdBreach> breaches = [];
        var state = ThresholdState.FromSeverity(null);
        // Each point is an average over minutes, so a single one already shows a sustained breach.
        var effective = threshold with { ForMinutes = threshold.ForMinutes ?? 0 };
        for (var i = 0; i < times.Count; i++)
        {
            if (values[i] is not { } measured)
            {
                continue;
            }

            var value = 100 * measured / capacity;
            var before = state.Severity;
            state = state.Next(measure, effective, value, times[i] - times[0], isSuppressed: false);
            switch (before, state.Severity)
            {
                case (null, { } severity):
                    breaches.Add(new(times[i], null, severity, value));
                    break;
                case ({ }, null):
                    breaches[^1] = breaches[^1] with { To = times[i] };
                    break;
                case ({ }, { } severity):
                    breaches[^1] = breaches[^1] with
                    {
                        Severity = severity > breaches[^1].Severity ? severity : breaches[^1].Severity,
                        Worst = Math.Max(breaches[^1].Worst, value),
                    };
                    break;
            }
        }

        return [.. breaches.Select(f => f with { Worst = Math.Round(f.Worst, 1) })];
    }

    private RecordedMount? FindFullestVmMount(LiveCluster cluster, string target) =>
        ResourceRef.Parse(target).Vmid is { } vmid && cluster.Current.Guest(vmid)?.Type is GuestType.Vm
            ? fileSystems.GetUsage(cluster, vmid)?.Recorded.MaxBy(m => (double)m.Usage.UsedBytes / m.Usage.TotalBytes)
            : null;

    private static double? GetCapacity(ClusterSnapshot snapshot, string target, Metric metric) =>
        ResourceRef.Parse(target) switch
        {
            { NodeName: { } name } when snapshot.Node(name) is { } node => metric is Metric.Memory
                ? node.MaxMemory
                : node.RootTotal,
            { Vmid: { } vmid } when snapshot.Guest(vmid) is { } guest => metric is Metric.Memory
                ? guest.MaxMemory
                : guest.MaxDisk,
            { StorageId: { } id } => snapshot.Storage(id)?.Total,
            _ => null,
        };
}
