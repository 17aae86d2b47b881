using System.Globalization;

namespace Jarvis.Platform.Core;

/// <summary>Describes a cron expression in words.</summary>
internal static class CronDescriber
{
    private static readonly string[] WeekNames = ["first", "second", "third", "fourth", "fifth"];

    public static string Describe(CronPattern pattern)
    {
        var days = DescribeDays(pattern);
        if (!pattern.IsInterval)
        {
            var times = pattern.Hours.SelectMany(hour => pattern.Minutes.Select(minute => FormatTime(hour, minute)));
            return $"{days} at {Join(times)}{DescribeShortMonths(pattern)}";
        }

        var interval = DescribeInterval(pattern);
        var isDaily = pattern is { HasEveryDay: true, HasEveryWeekday: true, HasEveryMonth: true, Week: null };
        return isDaily ? interval : $"{interval}, {days.TrimEnd(',')}{DescribeShortMonths(pattern)}";
    }

    public static string FormatTime(int hour, int minute) =>
        string.Create(CultureInfo.InvariantCulture, $"{hour:00}:{minute:00}");

    private static string DescribeInterval(CronPattern pattern)
    {
        var (minutes, hours) = (pattern.Minutes, pattern.Hours);
        var hourStep = CronPattern.GetStep(hours, 24);
        if (minutes.Length == 1 && hourStep == 1)
        {
            return minutes[0] == 0 ? "every hour" : $"every hour at minute {minutes[0]}";
        }

        if (minutes.Length == 1 && hourStep < 12)
        {
            return $"every {hourStep} hours from {FormatTime(0, minutes[0])}";
        }

        var withinHour = CronPattern.GetStep(minutes, 60) switch
        {
            1 => "every minute",
            { } step => $"every {step} minutes",
            _ => $"every hour at minute {Join(CronPattern.FormatRanges(minutes, " to ", minute => $"{minute}"))}",
        };
        var periods = hours
            .Index()
            .GroupBy(hour => hour.Item - hour.Index, hour => hour.Item)
            .Select(run => (From: FormatTime(run.First(), minutes[0]), To: FormatTime(run.Last(), minutes[^1])))
            .Select(period => period.From == period.To ? $"at {period.From}" : $"from {period.From} to {period.To}");
        var frequency = minutes.Length == 1 ? "once an hour" : withinHour;
        return hourStep == 1 ? withinHour : $"{frequency} {Join(periods)}";
    }

    private static string DescribeDays(CronPattern pattern)
    {
        var months = pattern.HasEveryMonth
            ? "every month"
            : Join(CronPattern.FormatRanges(pattern.Months, " to ", DateTimeFormatInfo.InvariantInfo.GetMonthName));
        var names = CronPattern.FormatRanges(pattern.Weekdays, " to ", day => $"{(DayOfWeek)(day % 7)}").ToList();
        var isWholeWeek =
            pattern.Days.Length == 7 && pattern.Days[0] % 7 == 1 && pattern.Days[6] - pattern.Days[0] == 6;
        if (isWholeWeek && pattern.Week is null && pattern.Weekdays.Length == 1)
        {
            return $"on the {WeekNames[pattern.Days[0] / 7]} {names[0]} of {months}";
        }

        var week = pattern.Week switch
        {
            null => null,
            CronPattern.LastWeek => $"the last {Join(names)}",
            { } number => $"the {WeekNames[number - 1]} {Join(names)}",
        };
        if (!pattern.HasEveryDay)
        {
            var condition = pattern.HasEveryWeekday ? "" : $", if it is {week ?? $"a {Join(names, "or")}"},";
            return $"on {DescribeDaysOfMonth(pattern)} of {months}{condition}";
        }

        if (week is not null)
        {
            return $"on {week} of {months}";
        }

        var days = pattern.Weekdays switch
        {
            { Length: 7 } => "every day",
            [1, 2, 3, 4, 5] => "every weekday",
            _ => $"every {Join(names)}",
        };
        return pattern.HasEveryMonth ? days : $"{days} in {months}";
    }

    private static string DescribeDaysOfMonth(CronPattern pattern) =>
        pattern.SpecialDay switch
        {
            null => $"the {Join(CronPattern.FormatRanges(pattern.Days, " to ", FormatOrdinal))}",
            "L" => "the last day",
            "LW" => "the last weekday",
            "1W" => "the first weekday",
            ['L', '-', .. var offset, 'W'] => $"the weekday nearest to {offset} days before the last day",
            ['L', '-', .. var offset] => $"the day {offset} days before the last day",
            var day => $"the weekday nearest to day {day.TrimEnd('W')}",
        };

    private static string DescribeShortMonths(CronPattern pattern) =>
        pattern.Week == 5 || (pattern.Days[0] > 28 && pattern.Months.Length > 1)
            ? " (not in months without that day)"
            : "";

    private static string FormatOrdinal(int day) =>
        day switch
        {
            1 or 21 or 31 => $"{day}st",
            2 or 22 => $"{day}nd",
            3 or 23 => $"{day}rd",
            _ => $"{day}th",
        };

    private static string Join(IEnumerable<string> items, string conjunction = "and")
    {
        var all = items.ToArray();
        return all.Length == 1 ? all[0] : $"{string.Join(", ", all[..^1])} {conjunction} {all[^1]}";
    }
}
