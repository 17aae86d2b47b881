using System.Globalization;

namespace Jarvis.Simulator.Engine;

/// <summary>One volume of a guest, parsed from its property string.</summary>
internal sealed record VirtualGuestDisk(string Slot, string Volume, long Size, string Options)
{
    private static readonly string[] SlotPrefixes =
    [
        "scsi",
        "virtio",
        "sata",
        "ide",
        "efidisk",
        "tpmstate",
        "rootfs",
        "mp",
        "unused",
    ];

    public string Storage =>
        !IsHostPath && Volume.Contains(':', StringComparison.Ordinal)
            ? Volume[..Volume.IndexOf(':', StringComparison.Ordinal)]
            : "";
    public bool IsCdrom => Options.Contains("media=cdrom", StringComparison.Ordinal);

    /// <summary>The cloud-init drive that Proxmox generates.</summary>
    public bool IsCloudInit => Volume.Contains("-cloudinit", StringComparison.Ordinal);
    public bool IsUnused => Slot.StartsWith("unused", StringComparison.Ordinal);
    public bool IsRoot => Slot is "rootfs" || Slot.EndsWith('0');

    /// <summary>A bind mount, or a device or file of the node.</summary>
    public bool IsHostPath => Volume.StartsWith('/');

    /// <summary>A host path that is not marked as shared, or the node's physical CD drive.</summary>
    public bool IsBoundToNode => (IsHostPath && !HasOption("shared=1")) || Volume == "cdrom";

    /// <summary>The image format. A volume that is not a file is raw.</summary>
    public string Format => Path.GetExtension(Volume) is ".qcow2" or ".vmdk" ? Path.GetExtension(Volume)[1..] : "raw";

    public bool HasOption(string option) => Options.Split(',').Contains(option);

    public static bool IsSlot(string key) =>
        key == "rootfs"
        || SlotPrefixes.Any(p =>
            key.StartsWith(p, StringComparison.Ordinal)
            && key.Length > p.Length
            && key[p.Length..].All(char.IsAsciiDigit)
        );

    public static VirtualGuestDisk? Parse(string key, string value)
    {
        if (!IsSlot(key))
        {
            return null;
        }

        var parts = value.Split(',');
        var size = parts.FirstOrDefault(p => p.StartsWith("size=", StringComparison.Ordinal));
        var options = parts.Skip(1).Where(p => p != size);
        return new VirtualGuestDisk(
            key,
            parts[0].Replace("file=", "", StringComparison.Ordinal).Replace("volume=", "", StringComparison.Ordinal),
            size is null ? 0 : ParseSize(size[5..]) ?? 0,
            string.Join(',', options)
        );
    }

    public string PropertyString =>
        Volume
        + (Options.Length > 0 ? "," + Options : "")
        + (Size > 0 ? ",size=" + ByteSizes.FormatWithSuffix(Size) : "");

    public static long? ParseSize(string text)
    {
        if (text.Length == 0)
        {
            return null;
        }

        var unit = char.ToUpperInvariant(text[^1]) switch
        {
            'K' => 1L << 10,
            'M' => 1L << 20,
            'G' => 1L << 30,
            'T' => 1L << 40,
            _ => 0,
        };
        var digits = unit == 0 ? text : text[..^1];
        return double.TryParse(digits, CultureInfo.InvariantCulture, out var n) && n >= 0 && n < 1e9
            ? (long)(n * Math.Max(1, unit))
            : null;
    }
}
