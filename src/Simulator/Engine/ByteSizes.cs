using System.Globalization;

namespace Jarvis.Simulator.Engine;

/// <summary>Size constants and Proxmox's size formats.</summary>
internal static class ByteSizes
{
    public const long MiB = 1L << 20;
    public const long GiB = 1L << 30;

    public static string FormatWithSuffix(long size) =>
        size switch
        {
            _ when size % GiB == 0 => string.Create(CultureInfo.InvariantCulture, $"{size / GiB}G"),
            _ when size % MiB == 0 => string.Create(CultureInfo.InvariantCulture, $"{size / MiB}M"),
            _ => string.Create(CultureInfo.InvariantCulture, $"{size / 1024}K"),
        };

    public static string FormatReadable(double size) =>
        size switch
        {
            >= GiB => string.Create(CultureInfo.InvariantCulture, $"{size / GiB:F1} GiB"),
            >= MiB => string.Create(CultureInfo.InvariantCulture, $"{size / MiB:F1} MiB"),
            _ => string.Create(CultureInfo.InvariantCulture, $"{size / 1024:F1} KiB"),
        };
}
