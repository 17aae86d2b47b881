namespace Jarvis.Platform.Core;

/// <summary>Converts a time phrase that does not repeat to its next occurrence.</summary>
internal static class SingleTimeBuilder
{
    /// <summary>Covers the gap between two leap days.</summary>
    private const int MaxDaysAhead = (8 * 366) + 1;

    private const int NightEndHour = 6;

    /// <exception cref="FormatException">The phrase is incomplete or ambiguous.</exception>
    public static DateTimeOffset Build(TimePhrase phrase, TimeZoneInfo zone, DateTimeOffset now)
    {
        Validate(phrase);
        if (phrase.IsDelayOnly)
        {
            return now + phrase.Delay!.Value;
        }

        if (phrase.ResolveTimes() is not [var time])
        {
            throw new FormatException(
                phrase.Days is not null && phrase.Month is null
                    ? "Add the time of day, such as “on the 1st at 03:00”, or repeat it: “on the 1st of every month”."
                    : "Add the time of day, such as “tomorrow at 03:00”, “tonight at 11” or “next Sunday at 3am”."
            );
        }

        var isTonight = phrase.DaysAhead == 0 && time.Hour < NightEndHour && phrase.Part is "night";
        var isMidnight = time == TimeOnly.MinValue && phrase.Times![0].Hour == 12;
        if (isMidnight && (phrase.NamesDay || phrase.DaysAhead > 0 || phrase.Delay is not null))
        {
            throw new FormatException(
                "Midnight can be the start or the end of that day. Write it like “Sunday at 00:00” or “Sunday at 23:59”."
            );
        }

        var today = TimeZoneInfo.ConvertTime(now, zone).Date;
        var daysAhead = isTonight || isMidnight ? null : phrase.DaysAhead;
        var date = (daysAhead ?? phrase.Delay?.Days) is { } days
            ? today.AddDays(days)
            : FindDate(phrase, today, IsAhead);
        if (phrase.Weekdays?.Contains(TimeWords.GetWeekday(date)) is false)
        {
            throw new FormatException(
                $"That date is a {date.DayOfWeek}. Give either the date or the weekday, such as “3 January at 03:00”."
            );
        }

        return ScheduleTiming.ToInstant(date + time.ToTimeSpan(), zone);

        bool IsAhead(DateTime day) => ScheduleTiming.ToInstant(day + time.ToTimeSpan(), zone) > now;
    }

    private static void Validate(TimePhrase phrase)
    {
        if (
            phrase.Weekdays?.Count > 1
            || phrase.Days?.Length > 1
            || phrase.Times?.Length > 1
            || phrase.Weeks is not null
        )
        {
            throw new FormatException(
                "It is unclear whether this repeats. Name one time, such as “Monday at 03:00”, or repeat it: “every "
                    + "Monday and Thursday at 03:00”, “on the first Sunday of every month”."
            );
        }

        var isValidDelay =
            phrase.Delay is not { } delay
            || (
                delay > TimeSpan.Zero
                && phrase is { NamesDay: false, DaysAhead: null }
                && (phrase.IsDelayOnly || delay.Ticks % TimeSpan.TicksPerDay == 0)
            );
        if (
            !isValidDelay
            || phrase is not { HasConflict: false, ExcludedWeekdays: null, MinuteOfHour: null }
            || (phrase.DaysAhead is not null && phrase.Days is not null)
        )
        {
            throw new FormatException(
                "These parts do not form one time. Write it like “in 2 hours”, “tomorrow at 03:00” or “3 January at 3am”."
            );
        }
    }

    // A date that is today stays today when its time has passed, instead of moving a year ahead.
    private static DateTime FindDate(TimePhrase phrase, DateTime today, Func<DateTime, bool> isAhead)
    {
        var start = phrase.Year is { } year ? new DateTime(year, 1, 1, 0, 0, 0, DateTimeKind.Unspecified) : today;
        foreach (var offset in Enumerable.Range(phrase.SkipsToday && phrase.Year is null ? 1 : 0, MaxDaysAhead))
        {
            var date = start.AddDays(offset);
            var matches = phrase.Days is [var day]
                ? date.Day == day
                    && (phrase.Month ?? date.Month) == date.Month
                    && (phrase.Year ?? date.Year) == date.Year
                : phrase.Weekdays?.Contains(TimeWords.GetWeekday(date)) is not false;
            if (matches && (phrase.Month is not null || isAhead(date)))
            {
                return date;
            }
        }

        throw new FormatException("There is no such date. Write it like “3 January at 03:00” or “2027-01-03 03:00”.");
    }
}
