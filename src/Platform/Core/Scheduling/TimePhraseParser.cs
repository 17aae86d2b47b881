using System.Globalization;
using System.Text.RegularExpressions;

namespace Jarvis.Platform.Core;

/// <summary>
/// Splits an English time phrase into clauses, in any order: "on the first Sunday", "of the month", "at 3am". Every
/// word must belong to a clause, so no part of a phrase is ever dropped.
/// </summary>
internal static class TimePhraseParser
{
    private const string And = "(?:,? and |, ?)";
    private const string Part = "(?<part>morning|afternoon|evening|night)";
    private const string Ordinal = "[0-9]{1,2}(?:st|nd|rd|th)";
    private const string Day = "(?<day>[0-9]{1,2})(?:st|nd|rd|th)?";
    private const string Month = $"(?<month>{TimeWords.Month})";
    private const string Year = "(?:,? (?<year>2[0-9]{3}))?";
    private const string LongUnit = "(?:minute|hour|day|week|month|quarter|year)";
    private const string Weekday =
        $@"(?<weekday>{TimeWords.Weekday}(?:(?: ?- ?|\.\.| to | through ){TimeWords.Weekday})?"
        + "|(?:mon|tues|wednes|thurs|fri|satur|sun)days|(?:week|work|working |business )days?|weekends?)";
    private const string Weekdays = $"{Weekday}(?:(?:{And}|/| )(?:every |on )?{Weekday})*";
    private const string Duration =
        $@"(?<duration>(?:[0-9]{{1,4}}(?:\.[0-9])? ?|an? |half an |(?:a )?couple (?:of )?){TimeWords.Unit})";
    private const string Durations = $"{Duration}(?:(?: and | )?{Duration})?";

    private static readonly Clause[] Clauses =
    [
        new(
            $"every (?:(?<count>[0-9]{{1,4}}) ?|(?<other>other) )(?<unit>{TimeWords.Unit}|months?|years?)",
            ReadInterval
        ),
        new($"every (?:single )?(?<unit>{LongUnit}|half hour|half an hour|fortnight)", ReadInterval),
        new("(?<unit>minutely|hourly|daily|weekly|monthly|quarterly|yearly|annually|annual|fortnightly)", ReadInterval),
        new(
            $"(?<runs>once|twice|[0-9]{{1,2}} times) (?:(?:an?|per|every) (?<unit>{LongUnit})|(?<unit>daily|weekly))",
            ReadInterval
        ),
        new("(?:of|in) (?:the|every|a) (?<unit>month)|of every (?<unit>quarter|year)", ReadInterval),
        new("bi-?(?:weekly|monthly)", (phrase, _) => SetInterval(phrase, 2, RepeatUnit.Week)),
        new($"every other {Weekdays}", (phrase, _) => SetInterval(phrase, 2, RepeatUnit.Week)),
        new($"every {Part}|(?<part>night)ly|once (?:a|per) (?<part>night)", ReadEveryPart),
        new($"(?:(?<lead>in the|at|during the) )?{Part}(?<plural>s)?", ReadPart),
        new("(?:every week ?night|(?:on )?week ?nights)", ReadWeeknights),
        new($"(?:on )?(?:(?<lead>every|next|this|(?:this |the )?coming) |on |at |from )?{Weekdays}", ReadWeekdays),
        new($"(?:except|excluding|but not)(?: for| on)? {Weekdays}", ReadExcludedWeekdays),
        new(
            $"(?:on )?(?:the |(?<every>every) )?(?<week>{Ordinal}|last)(?:{And}(?<week>{Ordinal}|last))* "
                + $"(?<weekday>{TimeWords.Weekday})",
            ReadWeeks
        ),
        new(
            $"(?:on )?(?:(?<lead>the|on) |every )?(?<day>{Ordinal})(?:{And}(?:the )?(?<day>{Ordinal}))*(?: day)?"
                + "|(?:on )?day (?<day>[0-9]{1,2})",
            ReadDays
        ),
        new(
            "(?:on |at )?(?:the |every )?(?<special>last(?: day)?|end(?= of every)|(?:last|1st|1th) (?:week|work|working |business )day)",
            ReadSpecialDay
        ),
        new("(?:at )?(?:the )?(?:start|beginning)(?= of every)", (phrase, _) => SetDays(phrase, [1], needsMonth: true)),
        new($"(?:on |(?<every>every) )?(?:the )?(?:{Day} (?:of )?{Month}|{Month} (?:the )?{Day}){Year}", ReadDate),
        new("(?:on )?(?<year>2[0-9]{3})-(?<month>[0-9]{1,2})-(?<day>[0-9]{1,2})", ReadDate),
        new(@"(?:on )?(?<day>[0-9]{1,2})\.(?<month>[0-9]{1,2})\.(?<year>2[0-9]{3})", ReadDate),
        new($"today|to(?<part>night)|this {Part}|(?<ahead>(?:the )?day after tomorrow|tomorrow)", ReadRelativeDay),
        new($"in {Durations}(?: from now|'? time)?|{Durations} from now", ReadDelay),
        new(
            $"(?:at (?<time>{ClockTime.Any})|(?<time>{ClockTime.Distinct}))(?:{And}(?:at )?(?<time>{ClockTime.Any}))*",
            ReadTimes
        ),
        new(
            "at (?:minute |:)(?<minute>[0-9]{1,2})|at (?<minute>[0-9]{1,2}) (?:minutes )?past(?: the hour)?|on the hour",
            ReadMinute
        ),
        new("utc", (phrase, _) => phrase.IsUtc = true),
    ];

    /// <summary>Returns null unless the whole text consists of clauses.</summary>
    public static TimePhrase? Parse(string text)
    {
        if (text.Length > ScheduleReader.MaxLength)
        {
            return null;
        }

        text = TimeWords.Normalize(text);
        var phrase = new TimePhrase();
        for (var position = 0; position < text.Length; )
        {
            var start = position;
            var (clause, match) = Clauses.Select(c => (c, c.Pattern.Match(text, start))).MaxBy(c => c.Item2.Length);
            if (!match.Success)
            {
                return null;
            }

            clause.Read(phrase, match);
            position += match.Length;
        }

        var isIncomplete =
            text.Length == 0
            || (phrase.NeedsMonth && phrase.Interval?.Unit is not RepeatUnit.Month)
            || (phrase.NeedsDay && !phrase.NamesDay && phrase.DaysAhead is null);
        return isIncomplete ? null : phrase;
    }

    private static void ReadInterval(TimePhrase phrase, Match match)
    {
        var count = GetNumber(match, "count") ?? (match.Groups["other"].Success ? 2 : 1);
        var (factor, unit) = match.Groups["unit"].Value switch
        {
            ['h', 'a', ..] => (30, RepeatUnit.Minute),
            ['m', 'o', ..] => (1, RepeatUnit.Month),
            ['m', ..] => (1, RepeatUnit.Minute),
            ['h', ..] => (1, RepeatUnit.Hour),
            ['d', ..] => (1, RepeatUnit.Day),
            ['w', ..] => (1, RepeatUnit.Week),
            ['f', ..] => (2, RepeatUnit.Week),
            ['q', ..] => (3, RepeatUnit.Month),
            _ => (12, RepeatUnit.Month),
        };
        SetInterval(phrase, count * factor, unit);
        phrase.RunsPerInterval ??= match.Groups["runs"].Value switch
        {
            "" => null,
            "once" => 1,
            "twice" => 2,
            var runs => ParseLeadingNumber(runs),
        };
    }

    private static void SetInterval(TimePhrase phrase, int count, RepeatUnit unit)
    {
        phrase.HasConflict |= phrase.Interval is { } earlier && earlier != (count, unit);
        phrase.Interval = (count, unit);
        phrase.Repeats = true;
    }

    private static void ReadEveryPart(TimePhrase phrase, Match match)
    {
        SetInterval(phrase, 1, RepeatUnit.Day);
        SetPart(phrase, match.Groups["part"].Value);
    }

    private static void ReadPart(TimePhrase phrase, Match match)
    {
        SetPart(phrase, match.Groups["part"].Value);
        phrase.Repeats |= match.Groups["plural"].Success;
        phrase.NeedsDay |= !match.Groups["lead"].Success && !match.Groups["plural"].Success;
    }

    private static void SetPart(TimePhrase phrase, string part)
    {
        phrase.HasConflict |= phrase.Part is not null && phrase.Part != part;
        phrase.Part = part;
    }

    private static void ReadWeeknights(TimePhrase phrase, Match _)
    {
        SetWeekdays(phrase, [1, 2, 3, 4, 5]);
        SetPart(phrase, "night");
        phrase.Repeats = true;
    }

    private static void ReadWeekdays(TimePhrase phrase, Match match)
    {
        var items = GetAll(match, "weekday");
        var lead = match.Groups["lead"].Value;
        var weekdays = GetWeekdays(items);
        var isPlural = items.Exists(item => item.EndsWith("days", StringComparison.Ordinal) || item is "weekends");
        SetWeekdays(phrase, weekdays);
        phrase.Repeats |= lead is "every" || isPlural || weekdays.Count > 2;
        phrase.SkipsToday |= lead is "next";
        phrase.IsSingleWeekday |= lead is not ("" or "every");
        // "From Sunday" is a start date.
        phrase.HasConflict |= match.Value.StartsWith("from ", StringComparison.Ordinal) && weekdays.Count < 2;
    }

    private static void SetWeekdays(TimePhrase phrase, SortedSet<int> weekdays)
    {
        phrase.HasConflict |= phrase.Weekdays is not null;
        phrase.Weekdays = weekdays;
    }

    private static void ReadExcludedWeekdays(TimePhrase phrase, Match match)
    {
        phrase.ExcludedWeekdays ??= [];
        phrase.ExcludedWeekdays.UnionWith(GetWeekdays(GetAll(match, "weekday")));
    }

    private static SortedSet<int> GetWeekdays(List<string> items)
    {
        SortedSet<int> weekdays = [];
        foreach (var item in items)
        {
            var (first, last) = item switch
            {
                "weekend" or "weekends" => (6, 7),
                _ when TimeWords.GetWeekday(item) == 0 => (1, 5),
                _ => (TimeWords.GetWeekday(item), TimeWords.GetWeekday(item.Split(' ', '-', '.')[^1])),
            };
            weekdays.UnionWith(Enumerable.Range(first - 1, ((last - first + 7) % 7) + 1).Select(day => (day % 7) + 1));
        }

        return weekdays;
    }

    private static void ReadWeeks(TimePhrase phrase, Match match)
    {
        phrase.HasConflict |= phrase.HasDayOfMonth;
        SetWeekdays(phrase, GetWeekdays(GetAll(match, "weekday")));
        phrase.Weeks =
        [
            .. GetAll(match, "week").Select(w => w is "last" ? CronPattern.LastWeek : ParseLeadingNumber(w)),
        ];
        phrase.Repeats |= match.Groups["every"].Success;
    }

    private static void ReadDays(TimePhrase phrase, Match match) =>
        SetDays(
            phrase,
            [.. GetAll(match, "day").Select(ParseLeadingNumber).Distinct().Order()],
            needsMonth: !match.Groups["lead"].Success
        );

    private static void SetDays(TimePhrase phrase, int[] days, bool needsMonth)
    {
        phrase.HasConflict |= phrase.HasDayOfMonth;
        phrase.Days = days;
        phrase.NeedsMonth |= needsMonth;
    }

    private static void ReadSpecialDay(TimePhrase phrase, Match match)
    {
        phrase.HasConflict |= phrase.HasDayOfMonth;
        phrase.NeedsMonth = true;
        phrase.SpecialDay = match.Groups["special"].Value switch
        {
            "last" or "last day" or "end" => "L",
            ['l', ..] => "LW",
            _ => "1W",
        };
    }

    private static void ReadDate(TimePhrase phrase, Match match)
    {
        var month = match.Groups["month"].Value;
        SetDays(phrase, [GetNumber(match, "day")!.Value], needsMonth: false);
        phrase.Month = char.IsAsciiDigit(month[0]) ? GetNumber(match, "month") : TimeWords.GetMonth(month);
        phrase.Year = GetNumber(match, "year");
        if (match.Groups["every"].Success)
        {
            SetInterval(phrase, 12, RepeatUnit.Month);
        }
    }

    private static void ReadRelativeDay(TimePhrase phrase, Match match)
    {
        phrase.HasConflict |= phrase.DaysAhead is not null;
        phrase.DaysAhead = match.Groups["ahead"].Value switch
        {
            "" => 0,
            "tomorrow" => 1,
            _ => 2,
        };
        if (match.Groups["part"].Success)
        {
            SetPart(phrase, match.Groups["part"].Value);
        }
    }

    private static void ReadDelay(TimePhrase phrase, Match match)
    {
        phrase.HasConflict |= phrase.Delay is not null;
        phrase.Delay = TimeSpan.Zero;
        foreach (var duration in GetAll(match, "duration"))
        {
            var digits = string.Concat(duration.TakeWhile(c => char.IsAsciiDigit(c) || c is '.'));
            var amount = duration switch
            {
                _ when digits.Length > 0 => double.Parse(digits, CultureInfo.InvariantCulture),
                ['h', ..] => 0.5,
                _ => duration.Contains("couple", StringComparison.Ordinal) ? 2 : 1,
            };
            phrase.Delay += TimeWords.GetUnit(duration[digits.Length..].Split(' ')[^1]) * amount;
        }
    }

    private static void ReadTimes(TimePhrase phrase, Match match)
    {
        phrase.HasConflict |= phrase.Times is not null;
        phrase.Times = [.. GetAll(match, "time").Select(ClockTime.Parse)];
    }

    private static void ReadMinute(TimePhrase phrase, Match match)
    {
        phrase.HasConflict |= phrase.MinuteOfHour is not null;
        phrase.MinuteOfHour = GetNumber(match, "minute") ?? 0;
    }

    private static List<string> GetAll(Match match, string group) =>
        [.. match.Groups[group].Captures.Select(capture => capture.Value)];

    private static int? GetNumber(Match match, string group) =>
        match.Groups[group].Success ? ParseLeadingNumber(match.Groups[group].Value) : null;

    private static int ParseLeadingNumber(string text) =>
        int.Parse(string.Concat(text.TakeWhile(char.IsAsciiDigit)), CultureInfo.InvariantCulture);

    private sealed class Clause(string pattern, Action<TimePhrase, Match> read)
    {
        public Regex Pattern { get; } =
            new($@"\G(?:{pattern})(?:,? |,|\z)", RegexOptions.ExplicitCapture, TimeSpan.FromSeconds(10));

        public Action<TimePhrase, Match> Read => read;
    }
}
