using System.Globalization;
using System.Text.RegularExpressions;

namespace Jarvis.Platform.Core;

/// <summary>Finds past times and periods in a question: "last night", "in the last 3 hours", "at 03:12".</summary>
/// <param name="words">The question's words in lower case.</param>
internal sealed partial class PeriodReader(IReadOnlyList<string> words)
{
    private const int MaxCount = 3_650;
    private const string Hour = "(?:[01]?[0-9]|2[0-3])(?::[0-5][0-9])?";

    private readonly string _text = $" {string.Join(' ', words)} ";

    private bool NamesDay => Has("yesterday") || WeekdayName.IsMatch(_text);

    private bool NamesLastNight => Has("last night", "last nights", "the night", "overnight");

    /// <summary>Returns the start of a period: "today", "last night", "in the last 3 hours", "since yesterday".</summary>
    public DateTimeOffset? GetStart(DateTimeOffset now) => GetClockRange(now)?.Start ?? GetNamedStart(now);

    private DateTimeOffset? GetNamedStart(DateTimeOffset now)
    {
        var midnight = new DateTimeOffset(now.Date, now.Offset);
        var day = WeekdayName.Match(_text.Replace(" weekend ", " saturday ", StringComparison.Ordinal));
        var weekday = day.Success ? TimeWords.GetWeekday(day.Value) : 0;
        return GetDuration() switch
        {
            { } duration => now - duration,
            _ when NamesLastNight => midnight.AddHours(-6),
            _ when Has("tonight") => midnight.AddHours(now.Hour < 18 ? -6 : 18),
            _ when Has("yesterday", "yesterdays") => midnight.AddDays(-1),
            _ when Has("today", "todays", "this morning") => midnight,
            _ when Has("this afternoon") => midnight.AddHours(12),
            _ when weekday > 0 => midnight.AddDays(-((TimeWords.GetWeekday(now.Date) - weekday + 6) % 7) - 1),
            _ when Has("this week", "last week", "past week", "the week") => now.AddDays(-7),
            _ when Has("this month", "last month", "past month") => now.AddDays(-30),
            _ when Has("last hour", "past hour", "this hour") => now.AddHours(-1),
            _ when Has("last day", "past day") => now.AddDays(-1),
            _ => null,
        };
    }

    /// <summary>Returns the end of a period. "Yesterday" and "on Sunday" end at midnight; "since yesterday" has no end.</summary>
    public DateTimeOffset? GetEnd(DateTimeOffset now)
    {
        var isWholeDay = NamesDay && !Has("since", "from", "after", "last night") && GetDuration() is null;
        return GetClockRange(now)?.End ?? (isWholeDay ? GetNamedStart(now)?.AddDays(1) : null);
    }

    /// <summary>Returns 08:00 for a question about last night that is asked later, so that the day does not crowd it out.</summary>
    public DateTimeOffset? GetEndOfNight(DateTimeOffset now)
    {
        var morning = new DateTimeOffset(now.Date, now.Offset).AddHours(8);
        var isOnlyNight = NamesLastNight && !Has("since", "from", "after", "today", "morning") && GetDuration() is null;
        return isOnlyNight && now > morning ? morning : null;
    }

    /// <summary>Returns a past time such as "at 03:12" or "2 hours ago". A time of day means its most recent occurrence.</summary>
    /// <param name="original">The question as it was typed.</param>
    /// <param name="now">The current time.</param>
    public DateTimeOffset? GetPointInTime(string original, DateTimeOffset now)
    {
        if (GetDuration() is { } duration && Has("ago"))
        {
            return now - duration;
        }

        var clock = Clock.Match(original.ToLowerInvariant());
        if (!clock.Success || ClockTime.Parse(clock.Groups["time"].Value).Resolve(null) is not { } time)
        {
            return null;
        }

        return GetOccurrence(time, now);
    }

    /// <summary>Returns the period as a range of the metric history.</summary>
    public string? GetMetricRange() =>
        GetDuration()?.TotalDays switch
        {
            <= 1.0 / 24 => "hour",
            <= 1 => "day",
            <= 7 => "week",
            <= 31 => "month",
            > 31 => "year",
            _ when Has("last hour", "past hour", "an hour") => "hour",
            _ when Has("today", "yesterday", "lately", "recently", "last night") => "day",
            _ when Has("last day", "past day", "a day") => "day",
            _ when Has("week", "weekend") => "week",
            _ when Has("month") => "month",
            _ when Has("year") => "year",
            _ when Has("days") || WeekdayName.IsMatch(_text) => "week",
            _ when Has("hours", "overnight", "tonight", "morning", "afternoon", "evening", "time of day") => "day",
            _ when Clock.IsMatch(_text) || ClockRange.IsMatch(_text) => "day",
            _ when Has("growing", "grown", "growth", "creep", "creeping", "over time") => "month",
            _ => null,
        };

    public TimeSpan? GetDuration()
    {
        foreach (var match in Duration.Matches(TimeWords.Normalize(_text)).Cast<Match>())
        {
            var count = match.Groups["count"].Value switch
            {
                "couple" => 2,
                "few" => 3,
                "hundred" => 100,
                var digits => double.Parse(digits, CultureInfo.InvariantCulture),
            };
            if (count is > 0 and <= MaxCount)
            {
                return TimeWords.GetUnit(match.Groups["unit"].Value) * count;
            }
        }

        if (Has("half an hour"))
        {
            return TimeSpan.FromMinutes(30);
        }

        return Has("an hour ago") ? TimeSpan.FromHours(1) : null;
    }

    // "Between 1 and 4 this morning", "from 22:00 to 2am".
    private (DateTimeOffset Start, DateTimeOffset End)? GetClockRange(DateTimeOffset now)
    {
        var range = ClockRange.Match(_text);
        if (!range.Success || GetDuration() is not null)
        {
            return null;
        }

        var (first, last) = (ReadTime(range, "first"), ReadTime(range, "last"));
        // In "between 1 and 4 pm", the first hour is in the afternoon too.
        if (!range.Groups["firstHalf"].Success && first.Hour < 12 && first.AddHours(12) < last)
        {
            first = range.Groups["lastHalf"].Success ? first.AddHours(12) : first;
        }

        var start = GetOccurrence(first, now);
        return (start, start + (last - first));
    }

    private static TimeOnly ReadTime(Match range, string name)
    {
        var time = TimeOnly.ParseExact(range.Groups[name].Value, ["%H", "H:mm"], CultureInfo.InvariantCulture);
        return range.Groups[$"{name}Half"].Value switch
        {
            "pm" when time.Hour < 12 => time.AddHours(12),
            "am" when time.Hour == 12 => time.AddHours(-12),
            _ => time,
        };
    }

    /// <summary>Returns the time on the named day, or else its most recent occurrence.</summary>
    private DateTimeOffset GetOccurrence(TimeOnly time, DateTimeOffset now)
    {
        var day = NamesDay ? GetNamedStart(now)!.Value : now;
        var timestamp = new DateTimeOffset(day.Date, now.Offset) + time.ToTimeSpan();
        return timestamp > now ? timestamp.AddDays(-1) : timestamp;
    }

    private bool Has(params string[] phrases) =>
        phrases.Any(phrase => _text.Contains($" {phrase} ", StringComparison.Ordinal));

    [GeneratedRegex(@"(?<= )(?:mon|tues|wednes|thurs|fri|satur|sun)day(?= )")]
    private static partial Regex WeekdayName { get; }

    [GeneratedRegex(
        $" (?:between|from) (?<first>{Hour}) ?(?<firstHalf>[ap]m)? (?:and|to|until) (?<last>{Hour}) ?(?<lastHalf>[ap]m)? "
    )]
    private static partial Regex ClockRange { get; }

    [GeneratedRegex($@"\b(?:at|around)\s+(?<time>{ClockTime.Any})\b")]
    private static partial Regex Clock { get; }

    [GeneratedRegex(
        @"(?<!\S)(?:(?<count>[0-9]{1,4}(?:\.[0-9]+)?|couple|few|hundred) (?:of )?(?<unit>min(?:ute)?s?|h(?:(?:ou)?rs?)?|(?:day|week|month)s?)"
            + @"|(?<count>[0-9]{1,3})(?<unit>h|hrs?|d|w|mins?))(?!\S)"
    )]
    private static partial Regex Duration { get; }
}
