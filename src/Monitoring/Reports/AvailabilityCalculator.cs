using Jarvis.Monitoring.Problems;

namespace Jarvis.Monitoring.Reports;

/// <summary>A step of the metric history in which the cluster answered.</summary>
/// <param name="Start">The start of the step.</param>
/// <param name="End">The end of the step.</param>
/// <param name="WasOnline">The node was online for at least one poll.</param>
internal sealed record ObservedInterval(DateTimeOffset Start, DateTimeOffset End, bool WasOnline);

/// <summary>A node or cluster has gone offline, or has come back.</summary>
internal sealed record StatusChange(DateTimeOffset At, bool IsOffline);

/// <summary>Calculates availability over the time that has data.</summary>
internal static class AvailabilityCalculator
{
    /// <summary>The history tells when Jarvis was watching, and the events tell how long each outage lasted.</summary>
    /// <param name="name">The node.</param>
    /// <param name="observed">The intervals with data, oldest first.</param>
    /// <param name="changes">The node's status changes, oldest first, starting with the last one before the period.</param>
    /// <param name="period">The length of the period.</param>
    public static WeeklyAvailability ForNode(
        string name,
        IReadOnlyList<ObservedInterval> observed,
        IReadOnlyList<StatusChange> changes,
        TimeSpan period
    )
    {
        List<(DateTimeOffset Start, DateTimeOffset End)> outages = [];
        foreach (var (index, change) in changes.Index().Where(item => item.Item.IsOffline))
        {
            var next = changes.ElementAtOrDefault(index + 1)?.At ?? DateTimeOffset.MaxValue;
            // A node that returned while Jarvis was stopped has no event, only new samples.
            var seenAgain = observed.FirstOrDefault(interval => interval.WasOnline && interval.Start > change.At);
            outages.Add((change.At, seenAgain?.End < next ? seenAgain.Start : next));
        }

        double up = 0;
        double down = 0;
        foreach (var interval in observed)
        {
            var offline = outages.Sum(outage => GetOverlapSeconds(interval, outage.Start, outage.End));
            down += offline;
            up += interval.WasOnline ? (interval.End - interval.Start).TotalSeconds - offline : 0;
        }

        return Create(name, up, down, (up + down) / period.TotalSeconds);
    }

    /// <summary>Returns the time offline within a period. The changes are ordered from oldest to newest.</summary>
    public static TimeSpan SumOutages(IReadOnlyList<StatusChange> changes, DateTimeOffset from, DateTimeOffset to) =>
        TimeSpan.FromSeconds(
            changes
                .Zip(changes.Skip(1).Select(next => next.At).Append(to))
                .Where(span => span.First.IsOffline)
                .Sum(span => GetOverlapSeconds(new(from, to, WasOnline: true), span.First.At, span.Second))
        );

    /// <summary>The share of passed runs among those that passed or failed.</summary>
    public static WeeklyAvailability ForService(string name, IReadOnlyList<ServiceCheckHour> hours, TimeSpan period) =>
        Create(
            name,
            hours.Sum(hour => hour.Passed),
            hours.Sum(hour => hour.Failed),
            hours.Count(hour => hour.Passed + hour.Failed > 0) / period.TotalHours
        );

    private static WeeklyAvailability Create(string name, double up, double down, double measured) =>
        new(name, up + down > 0 ? up / (up + down) : null, Math.Min(1, measured));

    private static double GetOverlapSeconds(ObservedInterval interval, DateTimeOffset start, DateTimeOffset end)
    {
        var first = start > interval.Start ? start : interval.Start;
        var last = end < interval.End ? end : interval.End;
        return Math.Max(0, (last - first).TotalSeconds);
    }
}
