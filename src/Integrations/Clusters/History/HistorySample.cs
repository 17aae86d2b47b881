namespace Jarvis.Integrations.Clusters;

/// <summary>
/// A metric in the history. CPU is a fraction, memory and disk are in bytes, and rates are in bytes per second.
/// </summary>
public enum Metric
{
    Cpu,
    Memory,
    Disk,
    NetIn,
    NetOut,
    DiskRead,
    DiskWrite,
}

/// <summary>
/// The metrics of one target at one time; null means unknown. The target is <c>node/NAME</c>, <c>guest/VMID</c> or
/// <c>storage/ID</c>. Reuse the string, because it is looked up for every sample.
/// </summary>
public readonly record struct HistoryPoint(
    string Target,
    double? Cpu = null,
    double? Memory = null,
    double? Disk = null,
    double? NetIn = null,
    double? NetOut = null,
    double? DiskRead = null,
    double? DiskWrite = null
)
{
    public double? this[Metric metric] =>
        metric switch
        {
            Metric.Cpu => Cpu,
            Metric.Memory => Memory,
            Metric.Disk => Disk,
            Metric.NetIn => NetIn,
            Metric.NetOut => NetOut,
            Metric.DiskRead => DiskRead,
            Metric.DiskWrite => DiskWrite,
            _ => throw new ArgumentOutOfRangeException(nameof(metric)),
        };
}

/// <summary>
/// One sample of all targets of a cluster. The points are read before <see cref="MetricHistory.Record"/> returns, so
/// the list may be reused.
/// </summary>
public sealed record HistorySample(string Cluster, DateTimeOffset At, IReadOnlyList<HistoryPoint> Points);

/// <summary>
/// A target's metrics over time: one array per metric, each as long as <see cref="Times"/>. Null means unknown.
/// </summary>
/// <param name="Times">The midpoint of each step.</param>
/// <param name="Step">The time between two points.</param>
/// <param name="Values">The values of each metric.</param>
public sealed record HistorySeries(
    IReadOnlyList<DateTimeOffset> Times,
    TimeSpan Step,
    IReadOnlyDictionary<Metric, IReadOnlyList<double?>> Values
)
{
    /// <summary>The first time with a known value; null if there is none.</summary>
    public DateTimeOffset? FirstKnownTime
    {
        get
        {
            for (var i = 0; i < Times.Count; i++)
            {
                if (Values.Values.Any(values => values[i] is not null))
                {
                    return Times[i];
                }
            }

            return null;
        }
    }
}

/// <summary>The status of the metric history store. <c>error</c> is the current error, or null.</summary>
public sealed record HistoryHealth(bool Available, string? Error, long LostBlocks, int Targets);
