using System.Collections.Frozen;
using System.Globalization;
using System.Text.RegularExpressions;

namespace Jarvis.Assistant.Chat;

/// <summary>Parses sizes and numbers in a message.</summary>
internal static partial class QuantityParser
{
    private static readonly FrozenDictionary<string, string> Numerals = WordLists.GetMap("numerals");

    /// <summary>Parses a number written in digits or as a word.</summary>
    public static double? ParseNumber(string word)
    {
        var digits = Numerals.GetValueOrDefault(word, word);
        var isNumber = double.TryParse(
            digits,
            NumberStyles.AllowDecimalPoint,
            CultureInfo.InvariantCulture,
            out var number
        );
        return isNumber ? number : null;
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

    private static double? GetUnitBytes(string word) =>
        word switch
        {
            "t" or "tb" or "tib" or "terabyte" or "terabytes" => 1L << 40,
            "g" or "gb" or "gib" or "gig" or "gigs" or "gigabyte" or "gigabytes" => 1L << 30,
            "m" or "mb" or "mib" or "meg" or "megs" or "megabyte" or "megabytes" => 1L << 20,
            _ => null,
        };

    [GeneratedRegex(@"\A(\d+(?:\.\d+)?)(gb|gib|g|gigs?|mb|mib|m|tb|tib|t)\z")]
    private static partial Regex SizePattern();
}
