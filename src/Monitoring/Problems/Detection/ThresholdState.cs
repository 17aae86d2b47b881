namespace Jarvis.Monitoring.Problems;

/// <summary>
/// The state of one value against its thresholds, with hysteresis. Transitions are pure, so live evaluation and replay
/// raise the same alerts.
/// </summary>
internal readonly record struct ThresholdState(
    AlertSeverity? Severity,
    AlertSeverity? PendingSeverity,
    TimeSpan PendingSince,
    int BreachCount,
    TimeSpan? SuppressedSince
)
{
    [Limit("Checks in a row that must exceed a threshold to raise an alert")]
    private const int BreachesBeforeAlert = 2;

    /// <summary>The longest time for which a running task, such as a backup, can suppress an alert.</summary>
    [Limit("Time for which a backup or migration delays a node's CPU, load and memory alerts")]
    private static readonly TimeSpan MaxSuppression = TimeSpan.FromHours(2);

    public static ThresholdState FromSeverity(AlertSeverity? severity) => new(severity, null, TimeSpan.Zero, 0, null);

    public bool IsIdle => Severity is null && PendingSeverity is null;

    /// <param name="measure">The measured quantity.</param>
    /// <param name="threshold">The thresholds for this target.</param>
    /// <param name="value">The current value.</param>
    /// <param name="at">The monotonic time.</param>
    /// <param name="isSuppressed">
    /// Whether the high value has a known cause. This delays the alert for a limited time.
    /// </param>
    public ThresholdState Next(Measure measure, AlertThreshold threshold, double value, TimeSpan at, bool isSuppressed)
    {
        var reached = GetReachedSeverity(measure, threshold, value);
        if (reached is null || reached <= Severity)
        {
            return new(reached, null, at, 0, null);
        }

        var (since, breachCount) = PendingSeverity is null ? (at, 1) : (PendingSince, BreachCount + 1);
        var suppressedSince = isSuppressed ? SuppressedSince ?? at : (TimeSpan?)null;
        var hasLastedLongEnough = threshold.ForMinutes is { } minutes
            ? at - since >= TimeSpan.FromMinutes(minutes)
            : breachCount >= BreachesBeforeAlert;
        return !hasLastedLongEnough || suppressedSince is { } suppressionStart && at - suppressionStart < MaxSuppression
            ? new(Severity, reached, since, breachCount, suppressedSince)
            : new(reached, null, at, 0, null);
    }

    /// <summary>A severity that is already active lasts until the value passes its recovery value.</summary>
    private AlertSeverity? GetReachedSeverity(Measure measure, AlertThreshold threshold, double value)
    {
        var sign = measure.LowIsBad ? -1 : 1;
        if (Reaches(threshold.Critical) || (Severity is AlertSeverity.Critical && Reaches(threshold.CriticalEnds)))
        {
            return AlertSeverity.Critical;
        }

        if (Reaches(threshold.Warning) || (Severity is not null && Reaches(threshold.WarningEnds)))
        {
            return AlertSeverity.Warning;
        }

        return null;

        bool Reaches(double? limit) => sign * value >= sign * limit;
    }
}
