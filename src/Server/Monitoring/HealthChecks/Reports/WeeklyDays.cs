using Jarvis.Server.Platform.Formatting;

namespace Jarvis.Server.Monitoring.HealthChecks.Reports;

/// <summary>Counts what happened on each day of a report, in UTC.</summary>
internal static class WeeklyDays
{
    /// <summary>Returns every date that the period touches, oldest first, so the first and the last are partial days.</summary>
    public static List<WeeklyDay> Create(
        DateTimeOffset from,
        DateTimeOffset to,
        IReadOnlyList<DateTimeOffset> problems
    ) =>
        [
            .. Enumerable
                .Range(0, (to.UtcDateTime.Date - from.UtcDateTime.Date).Days + 1)
                .Select(offset => Timestamps.FormatDate(from.AddDays(offset)))
                .Select(date => new WeeklyDay(date, Count(problems, date), 0, 0)),
        ];

    public static int Count(IEnumerable<DateTimeOffset> times, string date) =>
        times.Count(time => Timestamps.FormatDate(time) == date);
}
