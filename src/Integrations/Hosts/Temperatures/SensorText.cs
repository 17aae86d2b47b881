using System.Globalization;
using System.Security.Cryptography;
using System.Text;

namespace Jarvis.Integrations.Hosts;

/// <summary>Converts the text of drivers and firmware to names, IDs and numbers.</summary>
internal static class SensorText
{
    private const int MaxNameLength = 32;
    private const string NamePunctuation = " _-.,:/#+()";

    /// <summary>Returns null if nothing is left of the text.</summary>
    public static string? ToName(string? text)
    {
        var kept = (text ?? "").Where(c =>
            char.IsAsciiLetterOrDigit(c) || NamePunctuation.Contains(c, StringComparison.Ordinal)
        );
        return string.Concat(kept.Take(MaxNameLength)).Trim() is { Length: > 0 } name ? name : null;
    }

    /// <summary>A hash keeps serial numbers out of metric labels and URLs.</summary>
    public static string ToId(string prefix, string identity) =>
        $"{prefix}-{Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(identity)), 0, 4)}";

    /// <summary>Returns null unless the text is a number in the range. Some chips report nonsense.</summary>
    public static double? ToNumber(string? text, double min, double max, double divisor = 1)
    {
        const NumberStyles Styles = NumberStyles.AllowLeadingSign | NumberStyles.AllowDecimalPoint;
        var isNumber = double.TryParse(text?.Trim(), Styles, CultureInfo.InvariantCulture, out var number);
        return isNumber && number / divisor >= min && number / divisor <= max ? number / divisor : null;
    }

    public static double? ToCelsius(string? text, double divisor = 1000) => ToNumber(text, -50, 149, divisor);

    public static double? ToRpm(string? text) => ToNumber(text, 0, 40_000);
}
