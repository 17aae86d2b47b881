using System.Collections.Frozen;
using System.Globalization;
using System.Text.RegularExpressions;

namespace Jarvis.Server.Agent.Understanding;

/// <summary>What is asked for lies above or below it.</summary>
internal sealed record Bound(double Value, bool IsShare, bool Below);

/// <summary>Times and amounts that a message names.</summary>
internal static partial class Spans
{
    private static readonly FrozenDictionary<string, int> Numerals = new Dictionary<string, int>(StringComparer.Ordinal)
    {
        ["one"] = 1,
        ["two"] = 2,
        ["couple"] = 2,
        ["three"] = 3,
        ["few"] = 3,
        ["four"] = 4,
        ["five"] = 5,
        ["six"] = 6,
        ["seven"] = 7,
        ["eight"] = 8,
        ["nine"] = 9,
        ["ten"] = 10,
        ["twelve"] = 12,
        ["sixteen"] = 16,
        ["twenty"] = 20,
        ["thirty"] = 30,
        ["fifty"] = 50,
        ["hundred"] = 100,
    }.ToFrozenDictionary(StringComparer.Ordinal);

    public static string Text(DateTimeOffset moment) =>
        moment.UtcDateTime.ToString("yyyy-MM-ddTHH:mm:ssZ", CultureInfo.InvariantCulture);

    /// <summary>From when on something is asked for: "today", "last night", "in the last 3 hours", "since yesterday".</summary>
    public static DateTimeOffset? FromIn(Said said, DateTimeOffset now)
    {
        var midnight = new DateTimeOffset(now.Date, now.Offset);
        if (Ago(said) is { } span)
        {
            return now - span;
        }

        if (said.HasPhrase("last night", "tonight", "overnight") || said.Has("overnight"))
        {
            return now.Hour < 18 ? midnight.AddHours(-6) : midnight.AddHours(18);
        }

        if (said.Has("yesterday"))
        {
            return midnight.AddDays(-1);
        }

        if (said.Has("today") || said.HasPhrase("this morning"))
        {
            return midnight;
        }

        if (said.HasPhrase("this afternoon"))
        {
            return midnight.AddHours(12);
        }

        if (said.Words.FirstOrDefault(w => Weekday(w) is not null) is { } day)
        {
            return midnight.AddDays(-(((int)midnight.DayOfWeek - (int)Weekday(day)!.Value + 6) % 7) - 1);
        }

        if (said.HasPhrase("this week", "last week", "past week", "the week"))
        {
            return now.AddDays(-7);
        }

        if (said.HasPhrase("this month", "last month", "past month"))
        {
            return now.AddDays(-30);
        }

        return said.HasPhrase("last hour", "past hour", "this hour") ? now.AddHours(-1)
            : said.HasPhrase("last day", "past day") ? now.AddDays(-1)
            : null;
    }

    /// <summary>Until when, for what is over: "yesterday" alone, and not "since yesterday".</summary>
    public static DateTimeOffset? ToIn(Said said, DateTimeOffset now) =>
        said.Has("yesterday")
        && !said.Has("since", "from", "after")
        && Ago(said) is null
        && !said.HasPhrase("last night")
            ? new DateTimeOffset(now.Date, now.Offset)
            : null;

    /// <summary>A number in digits or as a word.</summary>
    public static double? Number(string word) =>
        Numerals.TryGetValue(word, out var number) ? number
        : double.TryParse(word, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var digits) ? digits
        : null;

    /// <summary>An amount of memory or disk in bytes, and how it is said: "4 gigs", "512mb".</summary>
    public static (double Bytes, int At)? SizeIn(IReadOnlyList<string> words)
    {
        for (var i = 0; i < words.Count; i++)
        {
            var whole = SizeWord().Match(words[i]);
            if (whole.Success)
            {
                return (
                    double.Parse(whole.Groups[1].Value, CultureInfo.InvariantCulture)
                        * Unit(whole.Groups[2].Value)!.Value,
                    i
                );
            }

            if (Number(words[i]) is not { } number)
            {
                continue;
            }

            // "4 more gigs"
            for (var behind = i + 1; behind < words.Count && behind <= i + 2; behind++)
            {
                if (Unit(words[behind]) is { } unit)
                {
                    return (number * unit, i);
                }
            }
        }

        return null;
    }

    /// <summary>A bound that things are measured by: "more than 80 %", "under 1 GB"; a share when it is a percentage.</summary>
    public static Bound? BoundIn(Said said)
    {
        var at = said
            .Words.ToList()
            .FindIndex(w => w is "over" or "above" or "exceeding" or "exceeds" or "under" or "below" or "than");
        if (at < 0)
        {
            return null;
        }

        var rest = said.Words.Skip(at + 1).Take(3).ToList();
        var below =
            said.Words[at] is "under" or "below"
            || said.Words[at] is "than" && said.Words.ElementAtOrDefault(at - 1) is "less" or "fewer" or "smaller";
        if (rest.Count > 1 && Number(rest[0]) is { } percent && rest[1] is "%" or "percent")
        {
            return new(percent / 100, true, below);
        }

        return SizeIn(rest) is { At: 0 } size ? new(size.Bytes, false, below) : null;
    }

    private static double? Unit(string word) =>
        word switch
        {
            "t" or "tb" or "tib" or "terabyte" or "terabytes" => 1L << 40,
            "g" or "gb" or "gib" or "gig" or "gigs" or "gigabyte" or "gigabytes" => 1L << 30,
            "m" or "mb" or "mib" or "meg" or "megs" or "megabyte" or "megabytes" => 1L << 20,
            _ => null,
        };

    private static DayOfWeek? Weekday(string word) =>
        Enum.TryParse<DayOfWeek>(word, true, out var day) && !char.IsDigit(word[0]) ? day : null;

    /// <summary>A time of day, today or yesterday, whichever was last: "at 03:12", "at 3 am".</summary>
    public static DateTimeOffset? MomentIn(Said said, DateTimeOffset now)
    {
        if (Ago(said) is { } span && said.Has("ago"))
        {
            return now - span;
        }

        var clock = Clock()
            .Match(
                said.Text.ToLowerInvariant()
                    .Replace("at noon", "at 12:00", StringComparison.Ordinal)
                    .Replace("at midnight", "at 0:00", StringComparison.Ordinal)
            );
        if (!clock.Success)
        {
            return null;
        }

        var (hour, minute) = (
            int.Parse(clock.Groups[1].Value, CultureInfo.InvariantCulture),
            clock.Groups[2].Success ? int.Parse(clock.Groups[2].Value, CultureInfo.InvariantCulture) : 0
        );
        if (clock.Groups[3].Value == "pm" && hour < 12)
        {
            hour += 12;
        }

        if (clock.Groups[3].Value == "am" && hour == 12)
        {
            hour = 0;
        }

        if (hour > 23 || minute > 59)
        {
            return null;
        }

        var moment = new DateTimeOffset(now.Date, now.Offset).AddHours(hour).AddMinutes(minute);
        return said.Has("yesterday") ? moment.AddDays(-1)
            : moment > now ? moment.AddDays(-1)
            : moment;
    }

    /// <summary>A range of the metrics' history, as its argument spells it.</summary>
    public static string? RangeIn(Said said) =>
        said.HasPhrase("last hour", "past hour", "an hour") ? "hour"
        : said.Has("today", "yesterday")
        || said.Has("lately", "recently")
        || said.HasPhrase("last day", "past day", "last night", "24 hours", "24h", "a day")
            ? "day"
        : said.Has("week") || said.HasPhrase("7 days") ? "week"
        : said.Has("month") || said.HasPhrase("30 days") ? "month"
        : said.Has("year") ? "year"
        : said.Has("hours") ? "day"
        : said.Has("days") ? "week"
        : null;

    /// <summary>"older than 3 days", "in the last week".</summary>
    public static int? DaysIn(Said said) =>
        Ago(said) is { } span ? Math.Max(1, (int)Math.Ceiling(span.TotalDays))
        : said.HasPhrase("this week", "last week", "past week", "a week") ? 7
        : said.HasPhrase("last month", "this month", "past month", "a month") ? 30
        : said.Has("today") || said.HasPhrase("last night", "last day", "past day") ? 1
        : said.Has("yesterday") ? 2
        : null;

    public static int? LinesIn(Said said) =>
        NumberBefore(said, "lines", "line", "entries") is { } lines and <= 500 ? lines : null;

    public static int? NumberBefore(Said said, params ReadOnlySpan<string> units)
    {
        for (var i = 1; i < said.Words.Count; i++)
        {
            foreach (var unit in units)
            {
                if (said.Words[i] != unit)
                {
                    continue;
                }

                for (var back = 1; back <= 2 && i - back >= 0; back++)
                {
                    if (Number(said.Words[i - back]) is { } number and >= 1 and <= 500)
                    {
                        return (int)number;
                    }
                }
            }
        }

        return null;
    }

    private static TimeSpan? Ago(Said said)
    {
        for (var i = 0; i < said.Words.Count; i++)
        {
            var many = Number(said.Words[i]) is { } number ? (int)number : 0;
            if (many is 0 && Short().Match(said.Words[i]) is { Success: true } brief)
            {
                var amount = int.Parse(brief.Groups[1].Value, CultureInfo.InvariantCulture);
                return brief.Groups[2].Value switch
                {
                    "h" or "hrs" or "hr" => TimeSpan.FromHours(amount),
                    "d" => TimeSpan.FromDays(amount),
                    "w" => TimeSpan.FromDays(7 * amount),
                    _ => TimeSpan.FromMinutes(amount),
                };
            }

            if (many is <= 0 or > 3_650)
            {
                continue;
            }

            var unit = said.Words.ElementAtOrDefault(i + 1) is "of"
                ? said.Words.ElementAtOrDefault(i + 2)
                : said.Words.ElementAtOrDefault(i + 1);
            if (unit is "minutes" or "minute" or "min" or "mins")
            {
                return TimeSpan.FromMinutes(many);
            }

            if (unit is "hours" or "hour" or "hrs" or "hr" or "h")
            {
                return TimeSpan.FromHours(many);
            }

            if (unit is "days" or "day")
            {
                return TimeSpan.FromDays(many);
            }

            if (unit is "weeks" or "week")
            {
                return TimeSpan.FromDays(7 * many);
            }

            if (unit is "months" or "month")
            {
                return TimeSpan.FromDays(30 * many);
            }
        }

        return said.HasPhrase("an hour ago") ? TimeSpan.FromHours(1)
            : said.HasPhrase("half an hour") ? TimeSpan.FromMinutes(30)
            : null;
    }

    [GeneratedRegex(@"\bat\s+(\d{1,2})(?::(\d{2}))?\s*(am|pm)?\b")]
    private static partial Regex Clock();

    [GeneratedRegex(@"\A(\d{1,3})(h|hrs?|d|w|mins?)\z")]
    private static partial Regex Short();

    [GeneratedRegex(@"\A(\d+(?:\.\d+)?)(gb|gib|g|gigs?|mb|mib|m|tb|tib|t)\z")]
    private static partial Regex SizeWord();
}
