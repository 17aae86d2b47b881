using System.Globalization;
using System.Text.RegularExpressions;

namespace Jarvis.Platform.Core;

/// <summary>A Proxmox job schedule, such as <c>mon..fri 21:00</c>.</summary>
internal sealed partial class CalendarEvent
{
    private const int MaxYear = 2199;

    /// <summary>A field of a date or time: <c>*</c> with an optional step, or a list of values and ranges.</summary>
    private const string Field = @"(?>\*(?:/[0-9]+)?|" + Item + "(?:," + Item + ")*)";
    private const string Item = @"[0-9]+(?:\.\.[0-9]+)?(?:/[0-9]+)?";

    private static readonly string[] WeekdayNames =
    [
        "monday",
        "tuesday",
        "wednesday",
        "thursday",
        "friday",
        "saturday",
        "sunday",
    ];

    // Null matches every value. Weekdays count from Monday.
    private HashSet<int>? _weekdays;
    private HashSet<int>? _years;
    private HashSet<int>? _months;
    private HashSet<int>? _days;
    private HashSet<int>? _hours = [0];
    private HashSet<int>? _minutes = [0];
    private HashSet<int>? _seconds = [0];

    private CalendarEvent() { }

    /// <summary>False when the schedule follows the node's time zone.</summary>
    public bool IsUtc { get; private set; }

    /// <summary>
    /// True for plain numbers that Proxmox reads differently than most users: <c>mon 3</c> is minute 3 of every hour,
    /// and <c>1-5 03:00</c> is 5 January.
    /// </summary>
    public bool IsEasilyMisread { get; private set; }

    public TimeOnly FirstRun { get; private set; }

    /// <summary>The longest time between two runs, if the schedule runs every day.</summary>
    public TimeSpan MaxGap { get; private set; } = TimeSpan.FromDays(1);

    public bool RunsDaily => _weekdays is null or { Count: 7 } && _years is null && _months is null && _days is null;

    /// <summary>Returns null if the text is not a schedule.</summary>
    public static CalendarEvent? Parse(string? text)
    {
        if (text is not { Length: > 0 and <= ScheduleReader.MaxLength })
        {
            return null;
        }

        text = text.Trim();
        var schedule = new CalendarEvent { IsUtc = text.EndsWith("UTC", StringComparison.Ordinal) };
        text = schedule.IsUtc ? text[..^3].TrimEnd() : text;
        var match = Syntax().Match(ExpandAlias(text));
        schedule.IsEasilyMisread = PlainNumbers().IsMatch(text);
        var isValid =
            match.Length > 0
            && TryRead("weekdays", schedule.TryReadWeekdays)
            && TryRead("date", schedule.TryReadDate)
            && TryRead("time", schedule.TryReadTime);
        return isValid ? schedule : null;

        bool TryRead(string part, Func<string, bool> read) =>
            !match.Groups[part].Success || read(match.Groups[part].Value);
    }

    /// <summary>Returns null if no calendar event has the same runs.</summary>
    public static string? Format(Recurrence recurrence)
    {
        if (recurrence.Patterns.ToList() is not [{ SpecialDay: null, Week: not CronPattern.LastWeek } pattern])
        {
            return null;
        }

        var days = pattern.Days.Where(day => pattern.Week is null || (day + 6) / 7 == pattern.Week).ToArray();
        if (days.Length == 0)
        {
            return null;
        }

        var weekdays = string.Join(',', CronPattern.FormatRanges(pattern.Weekdays, "..", TimeWords.AbbreviateWeekday));
        string?[] parts =
        [
            pattern.HasEveryWeekday ? null : weekdays,
            pattern.HasEveryMonth && days.Length == 31 ? null : $"*-{Join(pattern.Months, 12)}-{Join(days, 31)}",
            $"{JoinTimes(pattern.Hours, 24)}:{JoinTimes(pattern.Minutes, 60)}",
        ];
        return string.Join(' ', parts.OfType<string>());

        static string JoinTimes(int[] values, int cycle) =>
            values.Length > 2 && CronPattern.GetStep(values, cycle) is > 1 and var step
                ? $"0/{step}"
                : Join(values, cycle);

        static string Join(int[] values, int cycle) =>
            values.Length == cycle ? "*" : string.Join(',', CronPattern.FormatRanges(values, "..", v => $"{v:00}"));
    }

    /// <summary>Returns a timing with the same runs.</summary>
    /// <exception cref="FormatException">The event names years or seconds.</exception>
    public ScheduleTiming ToTiming(TimeZoneInfo zone)
    {
        if (_years is not null || _seconds?.SetEquals([0]) is not true)
        {
            throw new FormatException(
                "A repeating schedule cannot name a year or seconds. Write it like “*-01-31 03:00” or “mon..fri 21:00”."
            );
        }

        var cron = string.Join(
            ' ',
            FormatTimes(_minutes, 60),
            FormatTimes(_hours, 24),
            CronPattern.FormatField(_days?.Order()),
            CronPattern.FormatField(_months?.Order()),
            CronPattern.FormatWeekdays(_weekdays?.Select(day => day + 1).ToList())
        );
        return new(cron, IsUtc ? TimeZoneInfo.Utc : zone);

        static string FormatTimes(HashSet<int>? values, int cycle) =>
            values is not null && CronPattern.GetStep([.. values.Order()], cycle) is { } step
                ? $"*/{step}"
                : CronPattern.FormatField(values?.Order());
    }

    public bool RunsOn(DateOnly date) =>
        _weekdays?.Contains(((int)date.DayOfWeek + 6) % 7) is not false
        && _years?.Contains(date.Year) is not false
        && _months?.Contains(date.Month) is not false
        && _days?.Contains(date.Day) is not false;

    /// <summary>Whether the schedule is limited to certain years, and can therefore end.</summary>
    public bool IsLimitedToYears => _years is not null;

    private static string ExpandAlias(string text) =>
        text switch
        {
            "minutely" => "*:*",
            "hourly" => "*:0",
            "daily" => "0:0",
            "weekly" => "mon",
            "monthly" => "*-1",
            "quarterly" => "1,4,7,10-1",
            "semiannually" or "semi-annually" => "1,7-1",
            "yearly" or "annually" => "1-1",
            _ => text,
        };

    private static int FindWeekday(string name) =>
        Array.FindIndex(WeekdayNames, day =>
            name.Equals(day, StringComparison.OrdinalIgnoreCase)
            || name.Equals(day[..3], StringComparison.OrdinalIgnoreCase)
        );

    /// <summary>Reads <c>*</c>, or a list of values and ranges with optional steps, such as <c>1,8..20/2</c>.</summary>
    private static bool TryReadValues(string text, int min, int max, out HashSet<int>? values)
    {
        values = null;
        if (text is "*" or "*/0")
        {
            return true;
        }

        values = [];
        foreach (var item in text.Split(','))
        {
            var stepped = item.Split('/', 2);
            var range = stepped[0].Split("..", 2);
            var first = stepped[0] == "*" ? min : ReadNumber(range[0]);
            var step = stepped.Length == 2 ? ReadNumber(stepped[1]) : 1;
            var last = stepped.Length == 2 && step > 0 ? max : first;
            if (range.Length == 2)
            {
                last = ReadNumber(range[1]);
            }

            if (first < min || last > max || first > last || step < 0 || step > max)
            {
                return false;
            }

            for (var value = first; value <= last; value += Math.Max(1, step))
            {
                values.Add(value);
            }
        }

        return true;
    }

    private static int ReadNumber(string text) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : -1;

    /// <summary>Weekdays, date and time are each optional but in this order. The spaces between them are optional too.</summary>
    [GeneratedRegex(
        @"\A(?:(?<weekdays>[A-Za-z][A-Za-z.,]*)[ \t]*)?"
            + $"(?:(?<date>{Field}-{Field}(?:-{Field})?)[ \t]*)?"
            + $@"(?<time>{Field}(?::{Field})?(?::{Field})?)?\z"
    )]
    private static partial Regex Syntax();

    [GeneratedRegex(@"\A[A-Za-z., \t]*(?:[0-9.,]*[0-9]\z|[0-9]{1,2}-[0-9]|[1-9][0-9]*/[0-9]+\z)")]
    private static partial Regex PlainNumbers();

    private bool TryReadWeekdays(string text)
    {
        _weekdays = [];
        foreach (var range in text.Split(',').Select(item => item.Split("..", 2)))
        {
            var first = FindWeekday(range[0]);
            var last = FindWeekday(range[^1]);
            if (first < 0 || last < 0)
            {
                return false;
            }

            _weekdays.UnionWith(Enumerable.Range(first, ((last - first + 7) % 7) + 1).Select(day => day % 7));
        }

        return true;
    }

    private bool TryReadDate(string text)
    {
        var fields = text.Split('-');
        return (fields.Length == 2 || TryReadValues(fields[0], 0, MaxYear, out _years))
            && TryReadValues(fields[^2], 1, 12, out _months)
            && TryReadValues(fields[^1], 1, 31, out _days);
    }

    private bool TryReadTime(string text)
    {
        // A single field is the minute of every hour.
        var fields = (text.Contains(':', StringComparison.Ordinal) ? text : $"*:{text}").Split(':');
        if (
            (fields.Length == 3 && !TryReadValues(fields[2], 0, 59, out _seconds))
            || !TryReadValues(fields[0], 0, 23, out _hours)
            || !TryReadValues(fields[1], 0, 59, out _minutes)
        )
        {
            return false;
        }

        FirstRun = new(_hours?.Min() ?? 0, _minutes?.Min() ?? 0);
        var runs = (
            from hour in _hours ?? Enumerable.Range(0, 24)
            from minute in _minutes ?? Enumerable.Range(0, 60)
            select new TimeSpan(hour, minute, 0)
        )
            .Order()
            .ToList();
        MaxGap = runs.Zip(runs.Skip(1).Append(runs[0] + TimeSpan.FromDays(1)), (run, next) => next - run).Max();
        return true;
    }
}
