using System.Globalization;

namespace Jarvis.Platform.Core;

/// <summary>Formats and parses sizes.</summary>
internal static class Sizes
{
    private const double GibiByte = 1L << 30;
    private const int MibPerGib = 1024;

    /// <summary>Formats a size in GiB, or in a smaller unit if it would be rounded to zero.</summary>
    public static string FormatGib(double? bytes) =>
        bytes switch
        {
            null => "an unknown size",
            > 0 and < GibiByte / 20 => Format(bytes),
            _ => string.Create(CultureInfo.InvariantCulture, $"{bytes / GibiByte:0.#} GiB"),
        };

    /// <summary>Formats a size in the unit that suits it, from KiB to TiB.</summary>
    public static string Format(double? bytes) =>
        bytes switch
        {
            < 1 << 20 => string.Create(CultureInfo.InvariantCulture, $"{bytes / (1 << 10):0.#} KiB"),
            < GibiByte => string.Create(CultureInfo.InvariantCulture, $"{bytes / (1 << 20):0} MiB"),
            >= 1L << 40 => string.Create(CultureInfo.InvariantCulture, $"{bytes / (1L << 40):0.##} TiB"),
            _ => FormatGib(bytes),
        };

    /// <summary>Formats a size that users compare with a setting, in GiB with two decimals.</summary>
    public static string FormatExact(double? bytes) =>
        bytes is { } value ? FormatExactGib(value / GibiByte) : "an unknown size";

    public static string FormatExactGib(double gib) => string.Create(CultureInfo.InvariantCulture, $"{gib:0.##} GiB");

    /// <summary>Formats a memory setting without rounding: "8 GiB", "1.5 GiB" or "1100 MiB".</summary>
    public static string FormatMib(long mib)
    {
        var (number, unit) = SelectUnit(mib);
        return $"{number} {unit}";
    }

    /// <summary>Formats a change of a memory setting, and names a shared unit once: "8" and "12 GiB".</summary>
    public static (string Before, string After) FormatMibChange(long beforeMib, long afterMib)
    {
        var before = SelectUnit(beforeMib);
        return (before.Unit == SelectUnit(afterMib).Unit ? before.Number : FormatMib(beforeMib), FormatMib(afterMib));
    }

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

    private static (string Number, string Unit) SelectUnit(long mib) =>
        mib >= MibPerGib && mib % (MibPerGib / 4) == 0
            ? ((mib / (double)MibPerGib).ToString("0.##", CultureInfo.InvariantCulture), "GiB")
            : (mib.ToString(CultureInfo.InvariantCulture), "MiB");
}
