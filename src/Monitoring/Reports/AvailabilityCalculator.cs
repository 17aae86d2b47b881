using Jarvis.Monitoring.Problems;

namespace Jarvis.Monitoring.Reports;

/// <summary>A step of the metric history in which the cluster answered.</summary>
/// <param name="Start">The start of the step.</param>
/// <param name="End">The end of the step.</param>
/// <param name="WasOnline">The node was online for at least one poll.</param>
internal sealed record ObservedInterval(DateTimeOffset Start, DateTimeOffset End, bool WasOnline);

/// <summary>A node or cluster has gone offline, or has come back. <c>At</c> is when Jarvis noticed it.</summary>
internal sealed record StatusChange(DateTimeOffset At, bool IsOffline)
{
    /// <summary>When the outage began.</summary>
    public DateTimeOffset Since { get; init; } = At;

    /// <summary>When the node that has come back booted.</summary>
    public DateTimeOffset? BootedAt { get; init; }
}

internal sealed record DowntimePeriod(DateTimeOffset Start, DateTimeOffset End)
{
    public TimeSpan Duration => End - Start;
}

/// <summary>Calculates availability over the time that has data.</summary>
internal static class AvailabilityCalculator
{
    /// <summary>The history tells when Jarvis was watching, and the events tell how long each outage lasted.</summary>
    /// <param name="name">The node.</param>
    /// <param name="observed">The intervals with data, oldest first.</param>
    /// <param name="changes">The node's status changes, oldest first, starting with the last one before the period.</param>
    /// <param name="period">The length of the period.</param>
    /// <param name="unreachable">When the cluster was unreachable. A node that booted meanwhile was off until then.</param>
    public static WeeklyAvailability ForNode(
        string name,
        IReadOnlyList<ObservedInterval> observed,
        IReadOnlyList<StatusChange> changes,
        TimeSpan period,
        params IReadOnlyList<DowntimePeriod> unreachable
    )
    {
        var powerCuts = Merge(
            from gap in unreachable
            from change in changes
            where change.BootedAt > gap.Start && change.BootedAt <= gap.End
            select gap with
            {
                End = change.BootedAt!.Value,
            }
        );
        List<DowntimePeriod> outages = [.. powerCuts];
        foreach (var (index, change) in changes.Index().Where(item => item.Item.IsOffline))
        {
            var next = changes.ElementAtOrDefault(index + 1)?.At ?? DateTimeOffset.MaxValue;
            // A node that returned while Jarvis was stopped has no event, only new samples.
            var seenAgain = observed.FirstOrDefault(interval => interval.WasOnline && interval.Start > change.At);
            outages.Add(new(change.Since, seenAgain?.End < next ? seenAgain.Start : next));
        }

        outages = Merge(outages);
        double up = 0;
        // A power cut leaves no samples, so it counts outside the observed intervals too.
        var down = powerCuts.Sum(outage => outage.Duration.TotalSeconds);
        foreach (var interval in observed)
        {
            var offline = GetOverlapSeconds(interval, outages);
            down += offline - GetOverlapSeconds(interval, powerCuts);
            up += interval.WasOnline ? (interval.End - interval.Start).TotalSeconds - offline : 0;
        }

        return Create(name, up, down, (up + down) / period.TotalSeconds);
    }

    /// <summary>Returns the times offline within a period. The changes are ordered from oldest to newest.</summary>
    public static List<DowntimePeriod> ListOutages(
        IReadOnlyList<StatusChange> changes,
        DateTimeOffset from,
        DateTimeOffset to
    ) =>
        Merge(
            changes
                .Zip(changes.Skip(1).Select(next => next.At).Append(to))
                .Where(span => span.First.IsOffline)
                .Select(span => Clip(new(span.First.Since, span.Second), from, to))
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

    /// <summary>Joins the outages that overlap, and drops those without a duration.</summary>
    private static List<DowntimePeriod> Merge(IEnumerable<DowntimePeriod> outages)
    {
        List<DowntimePeriod> merged = [];
        foreach (var outage in outages.Where(outage => outage.End > outage.Start).OrderBy(outage => outage.Start))
        {
            if (merged.Count == 0 || outage.Start > merged[^1].End)
            {
                merged.Add(outage);
            }
            else if (outage.End > merged[^1].End)
            {
                merged[^1] = merged[^1] with { End = outage.End };
            }
        }

        return merged;
    }

    private static DowntimePeriod Clip(DowntimePeriod outage, DateTimeOffset from, DateTimeOffset to) =>
        new(outage.Start > from ? outage.Start : from, outage.End < to ? outage.End : to);

    private static double GetOverlapSeconds(ObservedInterval interval, List<DowntimePeriod> outages) =>
        outages.Sum(outage => Math.Max(0, Clip(outage, interval.Start, interval.End).Duration.TotalSeconds));
}
