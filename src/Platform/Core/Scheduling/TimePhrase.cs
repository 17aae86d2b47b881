namespace Jarvis.Platform.Core;

internal enum RepeatUnit
{
    Minute,
    Hour,
    Day,
    Week,
    Month,
}

/// <summary>What an English time phrase states, before it is checked and combined into runs.</summary>
internal sealed class TimePhrase
{
    /// <summary>The phrase asks for more than one run.</summary>
    public bool Repeats { get; set; }
    public (int Count, RepeatUnit Unit)? Interval { get; set; }

    /// <summary>The 2 of "twice a day".</summary>
    public int? RunsPerInterval { get; set; }

    /// <summary>Monday is 1.</summary>
    public SortedSet<int>? Weekdays { get; set; }
    public SortedSet<int>? ExcludedWeekdays { get; set; }

    /// <summary>"This Sunday" and "next Sunday" do not repeat.</summary>
    public bool IsSingleWeekday { get; set; }

    /// <summary>"Next Sunday" is never today.</summary>
    public bool SkipsToday { get; set; }

    /// <summary>The occurrences of the weekday in its month: 1 to 5, or <see cref="CronPattern.LastWeek"/>.</summary>
    public int[]? Weeks { get; set; }
    public int[]? Days { get; set; }

    /// <inheritdoc cref="CronPattern.SpecialDay"/>
    public string? SpecialDay { get; set; }
    public int? Month { get; set; }
    public int? Year { get; set; }

    /// <summary>0 for today and 1 for tomorrow.</summary>
    public int? DaysAhead { get; set; }
    public TimeSpan? Delay { get; set; }
    public ClockTime[]? Times { get; set; }

    /// <summary>The 15 of "every hour at minute 15".</summary>
    public int? MinuteOfHour { get; set; }

    /// <summary>"morning", "afternoon", "evening" or "night".</summary>
    public string? Part { get; set; }
    public bool IsUtc { get; set; }

    /// <summary>The phrase states one thing twice with different values, such as two separate days.</summary>
    public bool HasConflict { get; set; }

    /// <summary>"First" and "evening" are times only together with a month or a day.</summary>
    public bool NeedsMonth { get; set; }

    /// <inheritdoc cref="NeedsMonth"/>
    public bool NeedsDay { get; set; }

    public bool HasDayOfMonth => Days is not null || SpecialDay is not null || Weeks is not null;
    public bool NamesDay => HasDayOfMonth || Weekdays is not null || ExcludedWeekdays is not null;
    public bool IsDelayOnly => Delay is not null && Times is null && Part is null;

    public TimeZoneInfo GetZone(TimeZoneInfo zone) => IsUtc ? TimeZoneInfo.Utc : zone;

    /// <summary>Returns the stated times of day in order, or an empty list.</summary>
    /// <exception cref="FormatException">A time is invalid or ambiguous.</exception>
    public List<TimeOnly> ResolveTimes()
    {
        var times = Times ?? [];
        if (times.Any(t => t.Half.Length > 0) && times.Any(t => t.Half.Length == 0 && t.Hour <= 12))
        {
            throw new FormatException("Write “am” or “pm” after every time, such as “every day at 6am and 9pm”.");
        }

        List<TimeOnly> resolved = [];
        foreach (var time in times)
        {
            resolved.Add(
                time.Resolve(Part)
                    ?? throw new FormatException(
                        $"There is no such time{(Part is null ? "" : $" in the {Part}")}. Use a time from 00:00 to "
                            + "23:59, such as “at 21:30” or “at 9:30 pm”."
                    )
            );
        }

        if (Part is "night" && (NamesDay || DaysAhead > 0 || Delay is not null) && resolved.Exists(t => t.Hour < 6))
        {
            throw new FormatException(
                "A night has two dates. For a time after midnight, name the day without “night”, such as "
                    + $"“{(Repeats ? "every " : "")}Monday at 02:00”."
            );
        }

        return [.. resolved.Distinct().Order()];
    }
}
