using System.Net;
using System.Text.RegularExpressions;

namespace Jarvis.Platform.Core;

/// <summary>
/// Finds IPv4 addresses that .NET reads differently from a user: <c>10.0.0.010</c> is 10.0.0.8, and <c>10.1</c> is
/// 10.0.0.1. Pass the text as it was entered, because <see cref="Uri"/> has already converted the host.
/// </summary>
internal static partial class NumericHost
{
    private const int FullWidthOffset = 0xFEE0;
    private const string LeadingZeros =
        "The IP address has a leading zero, which makes its number octal. Remove the leading zeros.";

    /// <summary>Returns the error for a host, network or URL whose IPv4 address is not in its usual form, or null.</summary>
    public static string? GetError(string? text)
    {
        if (FindNumbers(text) is not { } host || IPAddress.TryParse(host, out var ip) && ip.ToString() == host)
        {
            return null;
        }

        return host.Split('.').Any(part => part is ['0', >= '0' and <= '9', ..])
            ? LeadingZeros
            : "The IP address must be four numbers from 0 to 255, such as 192.168.1.10.";
    }

    /// <summary>For settings, which must keep working: refuses only the leading zeros that change a number.</summary>
    public static string? GetOctalError(string? text) =>
        FindNumbers(text)?.Split('.') is { Length: 4 } parts && parts.Any(ChangedByOctal().IsMatch)
            ? LeadingZeros
            : null;

    private static string? FindNumbers(string? text)
    {
        // Uri also reads full-width digits as digits.
        var normalized = string.Concat(
            PastedText.Clean(text ?? "").Select(c => c is >= '\uFF01' and <= '\uFF5E' ? (char)(c - FullWidthOffset) : c)
        );
        return HostPattern().Match(normalized) is { Success: true } match ? match.Groups["host"].Value : null;
    }

    [GeneratedRegex(
        @"\A(?:[a-z][a-z0-9+.-]*:[/\\]{2})?(?:\[?::ffff:(?=[0-9]+\.))?"
            + @"(?<host>(?:0x[0-9a-f]+|[0-9]+)(?:\.(?:0x[0-9a-f]+|[0-9]+)){0,3})\]?(?::[0-9]*)?(?:[/\\?#]|\z)",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
    )]
    private static partial Regex HostPattern();

    [GeneratedRegex(@"\A0+(?:[1-9][0-9]+|[89])\z")]
    private static partial Regex ChangedByOctal();
}
