using Jarvis.Platform.Core;

namespace Jarvis.Monitoring.Reports;

/// <summary>The time that a report covers. Its days are those of the reader's time zone.</summary>
internal sealed record ReportPeriod(DateTimeOffset From, DateTimeOffset To, TimeZoneInfo Zone)
{
    /// <summary>Returns every date that the period touches, oldest first, so the first and the last are partial days.</summary>
    public List<WeeklyDay> CreateDays(IReadOnlyList<DateTimeOffset> problems)
    {
        var first = TimeZoneInfo.ConvertTime(From, Zone).Date;
        var last = TimeZoneInfo.ConvertTime(To, Zone).Date;
        return
        [
            .. Enumerable
                .Range(0, (last - first).Days + 1)
                .Select(offset => Timestamps.FormatDate(new(first.AddDays(offset).Ticks, TimeSpan.Zero)))
                .Select(date => new WeeklyDay(date, Count(problems, date), 0, 0)),
        ];
    }

    public int Count(IEnumerable<DateTimeOffset> times, string date) =>
        times.Count(time => Timestamps.FormatDate(time, Zone) == date);
}
