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

    /// <summary>Formats the size of a file, which can be far below one GiB.</summary>
    public static string Format(double? bytes) =>
        bytes switch
        {
            < 1 << 20 => string.Create(CultureInfo.InvariantCulture, $"{bytes / (1 << 10):0.#} KiB"),
            < GibiByte => string.Create(CultureInfo.InvariantCulture, $"{bytes / (1 << 20):0} MiB"),
            _ => FormatGib(bytes),
        };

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
