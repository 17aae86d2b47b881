using System.Collections.Frozen;
using System.Globalization;
using System.Text.RegularExpressions;

namespace Jarvis.Server.Assistant.Intents.Parsing;

/// <summary>
/// A threshold in a question, as a fraction or in bytes. The question asks for values either above or below it.
/// </summary>
internal sealed record UsageThreshold(double Value, bool IsFraction, bool IsUpperLimit);

/// <summary>Parses times, durations, sizes and numbers in a message.</summary>
internal static partial class QuantityParser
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

    public static string FormatTimestamp(DateTimeOffset timestamp) =>
        timestamp.UtcDateTime.ToString("yyyy-MM-ddTHH:mm:ssZ", CultureInfo.InvariantCulture);

    /// <summary>
    /// Parses the start of a period: "today", "last night", "in the last 3 hours", "since yesterday".
    /// </summary>
    public static DateTimeOffset? ParsePeriodStart(TokenizedText input, DateTimeOffset now)
    {
        var midnight = new DateTimeOffset(now.Date, now.Offset);
        if (ParseDuration(input) is { } duration)
        {
            return now - duration;
        }

        if (input.HasPhrase("last night", "tonight", "overnight") || input.HasAny("overnight"))
        {
            return now.Hour < 18 ? midnight.AddHours(-6) : midnight.AddHours(18);
        }

        if (input.HasAny("yesterday"))
        {
            return midnight.AddDays(-1);
        }

        if (input.HasAny("today") || input.HasPhrase("this morning"))
        {
            return midnight;
        }

        if (input.HasPhrase("this afternoon"))
        {
            return midnight.AddHours(12);
        }

        if (input.Words.FirstOrDefault(w => ParseWeekday(w) is not null) is { } day)
        {
            return midnight.AddDays(-(((int)midnight.DayOfWeek - (int)ParseWeekday(day)!.Value + 6) % 7) - 1);
        }

        if (input.HasPhrase("this week", "last week", "past week", "the week"))
        {
            return now.AddDays(-7);
        }

        if (input.HasPhrase("this month", "last month", "past month"))
        {
            return now.AddDays(-30);
        }

        if (input.HasPhrase("last hour", "past hour", "this hour"))
        {
            return now.AddHours(-1);
        }

        return input.HasPhrase("last day", "past day") ? now.AddDays(-1) : null;
    }

    /// <summary>Parses the end of a period. "Yesterday" ends at midnight; "since yesterday" has no end.</summary>
    public static DateTimeOffset? ParsePeriodEnd(TokenizedText input, DateTimeOffset now) =>
        input.HasAny("yesterday")
        && !input.HasAny("since", "from", "after")
        && ParseDuration(input) is null
        && !input.HasPhrase("last night")
            ? new DateTimeOffset(now.Date, now.Offset)
            : null;

    /// <summary>Parses a number written in digits or as a word.</summary>
    public static double? ParseNumber(string word)
    {
        if (Numerals.TryGetValue(word, out var number))
        {
            return number;
        }

        if (double.TryParse(word, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var digits))
        {
            return digits;
        }

        return null;
    }

    /// <summary>Parses a size such as "4 gigs" or "512mb", and returns it in bytes with its word index.</summary>
    public static (double Bytes, int At)? ParseSize(IReadOnlyList<string> words)
    {
        for (var i = 0; i < words.Count; i++)
        {
            var match = SizePattern().Match(words[i]);
            if (match.Success)
            {
                return (
                    double.Parse(match.Groups[1].Value, CultureInfo.InvariantCulture)
                        * GetUnitBytes(match.Groups[2].Value)!.Value,
                    i
                );
            }

            if (ParseNumber(words[i]) is not { } number)
            {
                continue;
            }

            // "4 more gigs"
            for (var unitIndex = i + 1; unitIndex < words.Count && unitIndex <= i + 2; unitIndex++)
            {
                if (GetUnitBytes(words[unitIndex]) is { } unit)
                {
                    return (number * unit, i);
                }
            }
        }

        return null;
    }

    /// <summary>
    /// Parses a threshold such as "more than 80 %" or "under 1 GB". A percentage is returned as a fraction.
    /// </summary>
    public static UsageThreshold? ParseThreshold(TokenizedText input)
    {
        var index = input
            .Words.ToList()
            .FindIndex(w => w is "over" or "above" or "exceeding" or "exceeds" or "under" or "below" or "than");
        if (index < 0)
        {
            return null;
        }

        var rest = input.Words.Skip(index + 1).Take(3).ToList();
        var below =
            input.Words[index] is "under" or "below"
            || input.Words[index] is "than"
                && input.Words.ElementAtOrDefault(index - 1) is "less" or "fewer" or "smaller";
        if (rest.Count > 1 && ParseNumber(rest[0]) is { } percent && rest[1] is "%" or "percent")
        {
            return new(percent / 100, true, below);
        }

        return ParseSize(rest) is { At: 0 } size ? new(size.Bytes, false, below) : null;
    }

    private static double? GetUnitBytes(string word) =>
        word switch
        {
            "t" or "tb" or "tib" or "terabyte" or "terabytes" => 1L << 40,
            "g" or "gb" or "gib" or "gig" or "gigs" or "gigabyte" or "gigabytes" => 1L << 30,
            "m" or "mb" or "mib" or "meg" or "megs" or "megabyte" or "megabytes" => 1L << 20,
            _ => null,
        };

    private static DayOfWeek? ParseWeekday(string word) =>
        Enum.TryParse<DayOfWeek>(word, true, out var day) && !char.IsDigit(word[0]) ? day : null;

    /// <summary>
    /// Parses a past time such as "at 03:12" or "at 3 am". A time of day means its most recent occurrence.
    /// </summary>
    public static DateTimeOffset? ParsePointInTime(TokenizedText input, DateTimeOffset now)
    {
        if (ParseDuration(input) is { } duration && input.HasAny("ago"))
        {
            return now - duration;
        }

        var clock = ClockPattern()
            .Match(
                input
                    .Text.ToLowerInvariant()
                    .Replace("at noon", "at 12:00", StringComparison.Ordinal)
                    .Replace("at midnight", "at 0:00", StringComparison.Ordinal)
            );
        if (!clock.Success)
        {
            return null;
        }

        var hour = int.Parse(clock.Groups[1].Value, CultureInfo.InvariantCulture);
        var minute = clock.Groups[2].Success ? int.Parse(clock.Groups[2].Value, CultureInfo.InvariantCulture) : 0;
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

        var timestamp = new DateTimeOffset(now.Date, now.Offset).AddHours(hour).AddMinutes(minute);
        return input.HasAny("yesterday") || timestamp > now ? timestamp.AddDays(-1) : timestamp;
    }

    /// <summary>Parses a period as a value for the range argument of the metrics history tool.</summary>
    public static string? ParseMetricRange(TokenizedText input)
    {
        if (input.HasPhrase("last hour", "past hour", "an hour"))
        {
            return "hour";
        }

        if (
            input.HasAny("today", "yesterday")
            || input.HasAny("lately", "recently")
            || input.HasPhrase("last day", "past day", "last night", "24 hours", "24h", "a day")
        )
        {
            return "day";
        }

        if (input.HasAny("week") || input.HasPhrase("7 days"))
        {
            return "week";
        }

        if (input.HasAny("month") || input.HasPhrase("30 days"))
        {
            return "month";
        }

        if (input.HasAny("year"))
        {
            return "year";
        }

        if (input.HasAny("hours"))
        {
            return "day";
        }

        return input.HasAny("days") ? "week" : null;
    }

    /// <summary>Parses a number of days: "older than 3 days", "in the last week".</summary>
    public static int? ParseDays(TokenizedText input)
    {
        if (ParseDuration(input) is { } duration)
        {
            return Math.Max(1, (int)Math.Ceiling(duration.TotalDays));
        }

        if (input.HasPhrase("this week", "last week", "past week", "a week"))
        {
            return 7;
        }

        if (input.HasPhrase("last month", "this month", "past month", "a month"))
        {
            return 30;
        }

        if (input.HasAny("today") || input.HasPhrase("last night", "last day", "past day"))
        {
            return 1;
        }

        return input.HasAny("yesterday") ? 2 : null;
    }

    public static int? ParseLineCount(TokenizedText input) =>
        ParseNumberBefore(input, "lines", "line", "entries") is { } lines and <= 500 ? lines : null;

    public static int? ParseNumberBefore(TokenizedText input, params ReadOnlySpan<string> units)
    {
        for (var i = 1; i < input.Words.Count; i++)
        {
            foreach (var unit in units)
            {
                if (input.Words[i] != unit)
                {
                    continue;
                }

                for (var offset = 1; offset <= 2 && i - offset >= 0; offset++)
                {
                    if (ParseNumber(input.Words[i - offset]) is { } number and >= 1 and <= 500)
                    {
                        return (int)number;
                    }
                }
            }
        }

        return null;
    }

    private static TimeSpan? ParseDuration(TokenizedText input)
    {
        for (var i = 0; i < input.Words.Count; i++)
        {
            var count = ParseNumber(input.Words[i]) is { } number ? (int)number : 0;
            if (count is 0 && ShortDurationPattern().Match(input.Words[i]) is { Success: true } shortMatch)
            {
                var amount = int.Parse(shortMatch.Groups[1].Value, CultureInfo.InvariantCulture);
                return shortMatch.Groups[2].Value switch
                {
                    "h" or "hrs" or "hr" => TimeSpan.FromHours(amount),
                    "d" => TimeSpan.FromDays(amount),
                    "w" => TimeSpan.FromDays(7 * amount),
                    _ => TimeSpan.FromMinutes(amount),
                };
            }

            if (count is <= 0 or > 3_650)
            {
                continue;
            }

            var unit = input.Words.ElementAtOrDefault(i + 1) is "of"
                ? input.Words.ElementAtOrDefault(i + 2)
                : input.Words.ElementAtOrDefault(i + 1);
            if (unit is "minutes" or "minute" or "min" or "mins")
            {
                return TimeSpan.FromMinutes(count);
            }

            if (unit is "hours" or "hour" or "hrs" or "hr" or "h")
            {
                return TimeSpan.FromHours(count);
            }

            if (unit is "days" or "day")
            {
                return TimeSpan.FromDays(count);
            }

            if (unit is "weeks" or "week")
            {
                return TimeSpan.FromDays(7 * count);
            }

            if (unit is "months" or "month")
            {
                return TimeSpan.FromDays(30 * count);
            }
        }

        if (input.HasPhrase("an hour ago"))
        {
            return TimeSpan.FromHours(1);
        }

        return input.HasPhrase("half an hour") ? TimeSpan.FromMinutes(30) : null;
    }

    [GeneratedRegex(@"\bat\s+(\d{1,2})(?::(\d{2}))?\s*(am|pm)?\b")]
    private static partial Regex ClockPattern();

    [GeneratedRegex(@"\A(\d{1,3})(h|hrs?|d|w|mins?)\z")]
    private static partial Regex ShortDurationPattern();

    [GeneratedRegex(@"\A(\d+(?:\.\d+)?)(gb|gib|g|gigs?|mb|mib|m|tb|tib|t)\z")]
    private static partial Regex SizePattern();
}
