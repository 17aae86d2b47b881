using System.ComponentModel.DataAnnotations;
using System.Globalization;
using System.Reflection;
using System.Text.RegularExpressions;

namespace Jarvis.Platform.Core;

/// <summary>Converts values as users type them into the form that the options binder reads.</summary>
internal static partial class SettingValues
{
    private static readonly string[] Quotes = ["\"\"", "''", "\u201C\u201D", "\u2018\u2019"];
    private static readonly string[] TimeUnits = ["seconds", "minutes", "hours", "days"];

    /// <summary>Removes surrounding white space, invisible characters and one pair of quotes.</summary>
    public static string Clean(string value)
    {
        var text = value.Trim().Trim('\uFEFF', '\u200B').Trim();
        foreach (var pair in Quotes)
        {
            if (text.Length >= 2 && text[0] == pair[0] && text.IndexOf(pair[1], 1) == text.Length - 1)
            {
                return text[1..^1].Trim();
            }
        }

        return text;
    }

    /// <summary>Splits <c>a, b</c> or <c>["a", "b"]</c> into its non-empty items.</summary>
    public static IEnumerable<string> SplitList(string value)
    {
        var text = Clean(value);
        if (BracketedList().IsMatch(text))
        {
            text = text[1..^1].Trim();
        }

        var separator = text.StartsWith('/') ? PathSeparator() : Separator();
        return separator.Split(text).Select(Clean).Where(item => item.Length > 0);
    }

    /// <summary>Converts a duration such as <c>5m</c> into the unit that the setting's name ends with.</summary>
    /// <returns>Null if the setting is not a duration or the text has no unit.</returns>
    public static (decimal Amount, string Unit)? ReadDuration(PropertyInfo property, string text)
    {
        var unit = TimeUnits.FirstOrDefault(u => property.Name.EndsWith(u, StringComparison.OrdinalIgnoreCase));
        if (unit is null || DurationText.ParseSeconds(text) / DurationText.SecondsPer(unit) is not { } amount)
        {
            return null;
        }

        return (amount, unit);
    }

    /// <summary>Returns the value to bind, or null to use the default. An unusable value is returned unchanged, so that the error shows it.</summary>
    public static string? Normalize(PropertyInfo property, string text)
    {
        var underlying = Nullable.GetUnderlyingType(property.PropertyType);
        if (text.Length == 0 && (underlying is not null || property.PropertyType == typeof(Uri)))
        {
            return null;
        }

        if (ReadDuration(property, text) is not { } duration)
        {
            return text;
        }

        var fitsType = decimal.IsInteger(duration.Amount) || (underlying ?? property.PropertyType) == typeof(double);
        return fitsType && IsInRange(property, duration.Amount) ? Format(duration.Amount) : text;
    }

    public static string Format(decimal amount) => amount.ToString("0.######", CultureInfo.InvariantCulture);

    private static bool IsInRange(PropertyInfo property, decimal amount) =>
        property.GetCustomAttribute<RangeAttribute>() is not { } range
        || (
            (double)amount >= Convert.ToDouble(range.Minimum, CultureInfo.InvariantCulture)
            && (double)amount <= Convert.ToDouble(range.Maximum, CultureInfo.InvariantCulture)
        );

    // An IPv6 address such as [::1] is not a list.
    [GeneratedRegex(@"\A\[(?![0-9A-Fa-f.]*:[0-9A-Fa-f:.]*\]).*\]\z", RegexOptions.Singleline)]
    private static partial Regex BracketedList();

    [GeneratedRegex(@"[,;\n]")]
    private static partial Regex Separator();

    // A file name may contain a comma, so paths are split only before the next absolute path.
    [GeneratedRegex(@"[,;\n](?=\s*(?:/|\z))")]
    private static partial Regex PathSeparator();
}
