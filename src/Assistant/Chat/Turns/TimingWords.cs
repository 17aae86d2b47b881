using System.Globalization;
using System.Text.RegularExpressions;
using Jarvis.Platform.Core;

namespace Jarvis.Assistant.Chat;

/// <summary>The words that select a schedule by its timing, such as "nightly", "sunday" and "3:00".</summary>
internal static partial class TimingWords
{
    [GeneratedRegex(@"\A(?<day>(?:mon|tues|wednes|thurs|fri|satur|sun)day)s?\z")]
    private static partial Regex DayName { get; }

    [GeneratedRegex(@"\A(?<hour>[0-9]{1,2}):(?<minute>[0-9]{2})\z")]
    private static partial Regex TimeOfDay { get; }

    /// <summary>Returns the test for a word, or null if the word is not about a timing.</summary>
    public static Func<ScheduleTiming, bool>? FindFilter(string word)
    {
        if (TimeOfDay.Match(word) is { Success: true } time)
        {
            var hour = int.Parse(time.Groups["hour"].Value, CultureInfo.InvariantCulture);
            var minute = int.Parse(time.Groups["minute"].Value, CultureInfo.InvariantCulture);
            return timing => RunsAt(timing, hour, minute);
        }

        return FindPatternFilter(word) is { } filter ? timing => GetPatterns(timing).Any(filter) : null;
    }

    private static Func<CronPattern, bool>? FindPatternFilter(string word)
    {
        if (DayName.Match(word) is { Success: true } name)
        {
            var day = Enum.Parse<DayOfWeek>(name.Groups["day"].Value, ignoreCase: true);
            return pattern => !RunsOnMostDays(pattern) && pattern.Weekdays.Any(number => number % 7 == (int)day);
        }

        return word switch
        {
            "hourly" or "hour" => pattern => pattern.IsInterval && CronPattern.GetStep(pattern.Minutes, 60) is null,
            "daily" or "nightly" or "day" or "night" => pattern => RepeatsEachWeek(pattern) && RunsOnMostDays(pattern),
            "weekly" or "week" => pattern => RepeatsEachWeek(pattern) && !RunsOnMostDays(pattern),
            "monthly" or "month" => pattern => pattern.HasEveryMonth && DependsOnDayOfMonth(pattern),
            "weekday" or "weekdays" => IsMondayToFriday,
            _ => null,
        };
    }

    private static IEnumerable<CronPattern> GetPatterns(ScheduleTiming timing) => timing.Recurrence?.Patterns ?? [];

    // A schedule that runs every hour is not "the one at 3:00".
    private static bool RunsAt(ScheduleTiming timing, int hour, int minute) =>
        timing.SingleRun is { } at
            ? at.Hour == hour && at.Minute == minute
            : GetPatterns(timing).Any(p => !p.IsInterval && p.Hours.Contains(hour) && p.Minutes.Contains(minute));

    private static bool RepeatsEachWeek(CronPattern pattern) => !pattern.IsInterval && !DependsOnDayOfMonth(pattern);

    private static bool DependsOnDayOfMonth(CronPattern pattern) => !pattern.HasEveryDay || pattern.Week is not null;

    private static bool RunsOnMostDays(CronPattern pattern) => pattern.HasEveryWeekday || IsMondayToFriday(pattern);

    private static bool IsMondayToFriday(CronPattern pattern) => pattern.Weekdays is [1, 2, 3, 4, 5];
}
