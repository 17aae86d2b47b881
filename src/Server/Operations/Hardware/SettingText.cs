using System.Globalization;
using Jarvis.Safety;

namespace Jarvis.Server.Operations.Hardware;

/// <summary>Formats the values of settings for plans.</summary>
internal static class SettingText
{
    private const int MibPerGib = 1024;

    /// <summary>Uses GiB, as the dashboard's fields do, unless that would round the size.</summary>
    public static string FormatMib(long mib)
    {
        var (number, unit) = SelectUnit(mib);
        return $"{number} {unit}";
    }

    /// <summary>Names a unit once if both sizes have it: "Memory 8 → 12 GiB".</summary>
    public static Change CreateSizeChange(string label, long beforeMib, long afterMib)
    {
        var before = SelectUnit(beforeMib);
        var hasSameUnit = before.Unit == SelectUnit(afterMib).Unit;
        return new(label, hasSameUnit ? before.Number : FormatMib(beforeMib), FormatMib(afterMib));
    }

    private static (string Number, string Unit) SelectUnit(long mib) =>
        mib >= MibPerGib && mib % (MibPerGib / 4) == 0
            ? ((mib / (double)MibPerGib).ToString("0.##", CultureInfo.InvariantCulture), "GiB")
            : (mib.ToString(CultureInfo.InvariantCulture), "MiB");
}
