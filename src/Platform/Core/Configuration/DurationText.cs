using System.Globalization;
using System.Text.RegularExpressions;

namespace Jarvis.Platform.Core;

/// <summary>Parses durations with units, such as <c>30s</c>, <c>5 min</c> or <c>1h30m</c>.</summary>
internal static partial class DurationText
{
    private const int MaxLength = 64;

    /// <summary>Returns the duration in seconds, or null if the text is not a duration with a unit.</summary>
    public static decimal? ParseSeconds(string text)
    {
        if (text.Length > MaxLength || DurationPattern().Match(text.Trim()) is not { Success: true } match)
        {
            return null;
        }

        decimal total = 0;
        foreach (var (number, unit) in match.Groups["number"].Captures.Zip(match.Groups["unit"].Captures))
        {
            if (SecondsPer(unit.Value) is not { } seconds)
            {
                return null;
            }

            total += decimal.Parse(number.Value, CultureInfo.InvariantCulture) * seconds;
        }

        return total;
    }

    /// <summary>Returns the length of a unit in seconds, or null for an unknown unit.</summary>
    public static decimal? SecondsPer(string unit) =>
        unit.ToLowerInvariant() switch
        {
            "ms" => 0.001m,
            "s" or "sec" or "secs" or "second" or "seconds" => 1m,
            "m" or "min" or "mins" or "minute" or "minutes" => 60m,
            "h" or "hr" or "hrs" or "hour" or "hours" => 3_600m,
            "d" or "day" or "days" => 86_400m,
            "w" or "week" or "weeks" => 604_800m,
            _ => null,
        };

    [GeneratedRegex(@"\A(?:(?<number>[0-9]{1,9}(?:\.[0-9]{1,6})?)\s*(?<unit>[A-Za-z]+)\s*)+\z")]
    private static partial Regex DurationPattern();
}
