namespace Jarvis.Server.Monitoring;

/// <summary>How a value has stood to its limits so far. Steps are pure: the same values at the same moments give the same alerts, live or replayed.</summary>
internal readonly record struct Gauge(
    AlertSeverity? Now,
    AlertSeverity? Rising,
    TimeSpan Since,
    int Looks,
    TimeSpan? HeldSince
)
{
    private const int LooksUntilSaid = 2;

    /// <summary>However long a backup runs, after this it is no excuse any more.</summary>
    private static readonly TimeSpan LongestExcuse = TimeSpan.FromHours(2);

    public static Gauge At(AlertSeverity? now) => new(now, null, TimeSpan.Zero, 0, null);

    public bool IsIdle => Now is null && Rising is null;

    /// <param name="measure">What is measured.</param>
    /// <param name="limit">Its limits here.</param>
    /// <param name="value">What it is now.</param>
    /// <param name="at">By a clock that never jumps.</param>
    /// <param name="excused">Something explains that it is high: it waits for the end of that, but not for ever.</param>
    public Gauge Next(Measure measure, Limit limit, double value, TimeSpan at, bool excused)
    {
        var sign = measure.LowIsBad ? -1 : 1;
        var wanted =
            sign * value >= sign * limit.Critical ? AlertSeverity.Critical
            : Now is AlertSeverity.Critical && sign * value >= sign * (limit.CriticalEnds ?? limit.Critical)
                ? AlertSeverity.Critical
            : sign * value >= sign * limit.Warning
            || Now is not null && sign * value >= sign * (limit.WarningEnds ?? limit.Warning)
                ? AlertSeverity.Warning
            : (AlertSeverity?)null;
        if (wanted is null || wanted <= Now)
        {
            return new(wanted, null, at, 0, null);
        }

        var (since, looks) = Rising is null ? (at, 1) : (Since, Looks + 1);
        var held = excused ? HeldSince ?? at : (TimeSpan?)null;
        var isLong = limit.ForMinutes is { } minutes
            ? at - since >= TimeSpan.FromMinutes(minutes)
            : looks >= LooksUntilSaid;
        return !isLong || held is { } begun && at - begun < LongestExcuse
            ? new(Now, wanted, since, looks, held)
            : new(wanted, null, at, 0, null);
    }
}
