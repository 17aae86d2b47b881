using System.Globalization;

namespace Jarvis.Server.Platform.Formatting;

/// <summary>Formats and parses sizes.</summary>
internal static class Sizes
{
    private const double GibiByte = 1L << 30;
    private const int MibPerGib = 1024;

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

    /// <summary>Formats a size that users compare with a setting, in GiB with two decimals.</summary>
    public static string FormatExact(double? bytes) =>
        bytes is { } value ? FormatExactGib(value / GibiByte) : "an unknown size";

    public static string FormatExactGib(double gib) => string.Create(CultureInfo.InvariantCulture, $"{gib:0.##} GiB");

    /// <summary>Formats a memory setting without rounding: "8 GiB", "1.5 GiB" or "1100 MiB".</summary>
    public static string FormatMib(long mib) =>
        mib >= MibPerGib && mib % (MibPerGib / 4) == 0
            ? FormatExactGib(mib / (double)MibPerGib)
            : string.Create(CultureInfo.InvariantCulture, $"{mib} MiB");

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
