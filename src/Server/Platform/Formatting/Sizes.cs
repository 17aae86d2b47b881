using System.Globalization;

namespace Jarvis.Server.Platform.Formatting;

/// <summary>Formats and parses sizes in GiB.</summary>
internal static class Sizes
{
    private const double GibiByte = 1L << 30;

    public static string FormatGib(double? bytes) =>
        bytes is { } value
            ? string.Create(CultureInfo.InvariantCulture, $"{value / GibiByte:0.#} GiB")
            : "an unknown size";

    /// <summary>Parses a Proxmox size such as 32G. Returns null for any other format.</summary>
    public static double? ParseGib(string? text) =>
        text is [.. var number, var unit]
        && double.TryParse(number, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var value)
            ? unit switch
            {
                'K' => value / 1048576,
                'M' => value / 1024,
                'G' => value,
                'T' => value * 1024,
                _ => null,
            }
            : null;
}
