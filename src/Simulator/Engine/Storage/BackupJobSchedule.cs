using System.Globalization;

namespace Jarvis.Simulator.Engine;

/// <summary>Follows schedules of the form <c>[weekdays] HH:MM</c>. Any other schedule runs daily at 02:30.</summary>
internal static class BackupJobSchedule
{
    private static readonly string[] Weekdays = ["sun", "mon", "tue", "wed", "thu", "fri", "sat"];
    private static readonly TimeSpan DefaultTime = new(2, 30, 0);

    public static DateTimeOffset GetNextRun(string schedule, DateTimeOffset now)
    {
        var parts = schedule.Split(' ');
        var time =
            TimeSpan.TryParse(parts[^1], CultureInfo.InvariantCulture, out var at)
            && at >= TimeSpan.Zero
            && at < TimeSpan.FromDays(1)
                ? at
                : DefaultTime;
        var days = parts[0].Split(',').SelectMany(ParseWeekdays).ToHashSet();
        var next = new DateTimeOffset(now.UtcDateTime.Date, TimeSpan.Zero) + time;
        while (next <= now || (days.Count > 0 && !days.Contains((int)next.DayOfWeek)))
        {
            next += TimeSpan.FromDays(1);
        }

        return next;
    }

    private static IEnumerable<int> ParseWeekdays(string range)
    {
        var ends = range.Split("..");
        var first = Array.IndexOf(Weekdays, ends[0]);
        var last = Array.IndexOf(Weekdays, ends[^1]);
        return first < 0 || last < 0
            ? []
            : Enumerable.Range(first, ((last - first + 7) % 7) + 1).Select(day => day % 7);
    }
}
