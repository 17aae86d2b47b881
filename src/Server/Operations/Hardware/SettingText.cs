using System.Globalization;
using Jarvis.Safety;

namespace Jarvis.Server.Operations.Hardware;

/// <summary>Formats the values of settings for plans.</summary>
internal static class SettingText
{
    private const int MibPerGib = 1024;

    /// <summary>Uses GiB, as the dashboard's fields do, unless that would round the size.</summary>
    public static string FormatMib(long mib) =>
        mib >= MibPerGib && mib % (MibPerGib / 4) == 0
            ? string.Create(CultureInfo.InvariantCulture, $"{mib / (double)MibPerGib:0.##} GiB")
            : string.Create(CultureInfo.InvariantCulture, $"{mib} MiB");

    /// <summary>Names a unit once if both sizes have it: "Memory 8 → 12 GiB".</summary>
    public static Change CreateSizeChange(string label, string? before, string after) =>
        new(
            label,
            before?.Split(' ') is [var number, var unit] && after.Split(' ')[^1] == unit ? number : before,
            after
        );
}
