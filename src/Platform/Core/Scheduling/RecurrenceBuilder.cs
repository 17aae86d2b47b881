namespace Jarvis.Platform.Core;

/// <summary>Converts a repeating time phrase to the stored form of a <see cref="Recurrence"/>.</summary>
internal static class RecurrenceBuilder
{
    private const int Sunday = 7;
    private const string Unclear =
        "These parts do not form one schedule. Write it like “every Monday and Thursday at 03:00” or "
        + "“on the first Sunday of every month”.";

    private static readonly TimeOnly DefaultTime = new(2, 0);

    /// <summary>"Sunday night" must be on Sunday and at night.</summary>
    private static readonly TimeOnly DefaultTimeOfNamedNight = new(23, 0);

    /// <exception cref="FormatException">The phrase is ambiguous, or cron cannot express it.</exception>
    public static string Build(TimePhrase phrase)
    {
        Require(!phrase.HasConflict, Unclear);
        Require(
            phrase is { DaysAhead: null, Delay: null, Year: null, IsSingleWeekday: false }
                && (phrase.Repeats || phrase is { Days: null } and ({ Weekdays: not null } or { Times: not null })),
            "A repeating schedule cannot name a single day or a start date. Write it like “every Sunday at 03:00”."
        );
        var (count, unit) = GetInterval(phrase);
        var expressions = unit is RepeatUnit.Minute or RepeatUnit.Hour
            ? [BuildWithinDay(phrase, count, unit)]
            : BuildAtTimes(phrase, count, unit);
        return string.Join(Recurrence.Separator, expressions);
    }

    private static (int Count, RepeatUnit Unit) GetInterval(TimePhrase phrase)
    {
        // "Every second Sunday" also means every other week.
        Require(
            phrase.Interval is not null || phrase.Weeks is null or [1 or CronPattern.LastWeek],
            "Runs cannot skip weeks. For a week of the month, write “on the second Sunday of every month”."
        );
        var impliedUnit = phrase.HasDayOfMonth ? RepeatUnit.Month : RepeatUnit.Day;
        var (count, unit) = phrase.Interval ?? (1, impliedUnit);
        (count, unit) = unit is RepeatUnit.Minute && count % 60 == 0 ? (count / 60, RepeatUnit.Hour) : (count, unit);
        (count, unit) = unit is RepeatUnit.Hour && count % 24 == 0 ? (count / 24, RepeatUnit.Day) : (count, unit);
        (count, unit) = unit is RepeatUnit.Day && count % 7 == 0 ? (count / 7, RepeatUnit.Week) : (count, unit);
        var (cycle, error) = unit switch
        {
            RepeatUnit.Minute => (60, "An interval in minutes must divide an hour, such as “every 15 minutes”."),
            RepeatUnit.Hour => (24, "An interval in hours must divide a day, such as “every 6 hours”."),
            RepeatUnit.Month => (12, "An interval in months must divide a year, such as “every 3 months”."),
            _ => (
                1,
                "Runs cannot skip days or weeks by count. Name the days, such as “every Monday, Wednesday and Friday” "
                    + "or “on the 1st and 15th of every month”."
            ),
        };
        Require(count > 0 && cycle % count == 0, error);
        return (count, unit);
    }

    private static string BuildWithinDay(TimePhrase phrase, int count, RepeatUnit unit)
    {
        Require(
            phrase is { Times: null, Part: null, HasDayOfMonth: false, RunsPerInterval: null or 1 }
                && (phrase.MinuteOfHour is null || (unit is RepeatUnit.Hour && phrase.MinuteOfHour < 60)),
            "An interval counts from midnight and can be limited only to weekdays. Write it like “every 6 hours on "
                + "weekdays” or “every day at 03:00 and 15:00”."
        );
        var step = count == 1 ? "*" : $"*/{count}";
        var time = unit is RepeatUnit.Minute ? $"{step} *" : $"{phrase.MinuteOfHour ?? 0} {step}";
        return $"{time} * * {CronPattern.FormatWeekdays(GetWeekdays(phrase))}";
    }

    private static List<string> BuildAtTimes(TimePhrase phrase, int count, RepeatUnit unit)
    {
        Require(phrase.MinuteOfHour is null, Unclear);
        var times = phrase.ResolveTimes();
        if (times.Count == 0)
        {
            Require(
                phrase.Part is null or "night",
                $"Add the time, such as “every {phrase.Part} at {GetHour(phrase)}”."
            );
            times.Add(phrase.Part is not null && phrase.NamesDay ? DefaultTimeOfNamedNight : DefaultTime);
        }

        var (dates, dayCount) =
            unit is RepeatUnit.Month ? GetMonthlyDates(phrase, count) : GetWeeklyDates(phrase, unit);
        Require(
            phrase.RunsPerInterval is null || phrase.RunsPerInterval == times.Count * dayCount,
            "Name each run, such as “every day at 02:00 and 14:00” or “every Monday and Thursday”."
        );
        return
        [
            .. from date in dates
            from hours in times.GroupBy(time => time.Minute, time => time.Hour)
            select $"{hours.Key} {string.Join(',', hours)} {date}",
        ];

        static int GetHour(TimePhrase phrase) => phrase.Part is "afternoon" ? 3 : 7;
    }

    /// <summary>Returns the three date fields, and the number of days per interval.</summary>
    private static (string[] Dates, int Count) GetWeeklyDates(TimePhrase phrase, RepeatUnit unit)
    {
        var isDailyOnOneDay = phrase.Interval is not null && unit is RepeatUnit.Day && phrase.Weekdays?.Count == 1;
        Require(!phrase.HasDayOfMonth && !isDailyOnOneDay, Unclear);
        var weekdays = GetWeekdays(phrase);
        if (unit is RepeatUnit.Day)
        {
            return ([$"* * {CronPattern.FormatWeekdays(weekdays)}"], 1);
        }

        Require(phrase.Weekdays is not null || weekdays is null, Unclear);
        weekdays ??= [Sunday];
        return ([$"* * {CronPattern.FormatWeekdays(weekdays)}"], weekdays.Count);
    }

    /// <inheritdoc cref="GetWeeklyDates"/>
    private static (string[] Dates, int Count) GetMonthlyDates(TimePhrase phrase, int count)
    {
        Require(
            phrase.ExcludedWeekdays is null
                && (phrase.Weeks is not null || phrase.Weekdays is null)
                && (phrase.Month is null || count == 12)
                // "The end of every quarter" is not in the quarter's first month.
                && (count == 1 || (phrase.SpecialDay is null && phrase.Weeks is null or [1])),
            Unclear
        );
        Require(
            phrase.Days?.All(day => day is >= 1 and <= 31) is not false
                && phrase.Weeks?.All(week => week is (>= 1 and <= 5) or CronPattern.LastWeek) is not false,
            "A month has no such day. Write it like “on the 15th of every month” or “on the last day of every month”."
        );
        var months = count switch
        {
            1 => "*",
            12 => $"{phrase.Month ?? 1}",
            _ => $"*/{count}",
        };
        if (phrase.Weeks is not { } weeks)
        {
            var days = phrase.Days ?? [1];
            return ([$"{phrase.SpecialDay ?? CronPattern.FormatField(days)} {months} *"], days.Length);
        }

        var weekday = CronPattern.FormatWeekdays(phrase.Weekdays);
        var fields = weeks.Select(week => week == CronPattern.LastWeek ? $"{weekday}L" : $"{weekday}#{week}");
        return ([.. fields.Select(field => $"* {months} {field}")], weeks.Length);
    }

    /// <summary>Returns null for every day.</summary>
    private static List<int>? GetWeekdays(TimePhrase phrase)
    {
        if (phrase.ExcludedWeekdays is null)
        {
            return phrase.Weekdays?.ToList();
        }

        var weekdays = (phrase.Weekdays ?? Enumerable.Range(1, 7)).Except(phrase.ExcludedWeekdays).ToList();
        Require(weekdays.Count > 0, Unclear);
        return weekdays;
    }

    private static void Require(bool condition, string error)
    {
        if (!condition)
        {
            throw new FormatException(error);
        }
    }
}
