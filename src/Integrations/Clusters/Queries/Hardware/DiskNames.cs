using System.Text.RegularExpressions;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Integrations.Clusters;

/// <summary>Finds the physical disk behind a device's name, and names it so that a user can find it in the case.</summary>
internal static partial class DiskNames
{
    /// <summary>Returns the disk that has this path or link, or that holds this partition.</summary>
    public static DiskRow? Find(string device, IReadOnlyList<DiskRow> disks)
    {
        var name = RemovePartition(Path.GetFileName(device));
        return disks.FirstOrDefault(disk => ListAliases(disk).Contains(name))
            ?? disks.FirstOrDefault(disk => GetSerial(disk) is { } serial && ParseLink(name)?.Serial == serial);
    }

    /// <summary>Returns the names by which logs and pools refer to a disk, without folders.</summary>
    public static List<string> ListAliases(DiskRow disk)
    {
        var name = Path.GetFileName(disk.DevPath);
        var wwn = GetKnown(disk.Wwn);
        string?[] aliases =
        [
            name,
            NvmeNamespace().Match(name) is { Success: true } nvme ? nvme.Groups["controller"].Value : null,
            Path.GetFileName(disk.ById),
            wwn is ['0', 'x', ..] ? $"wwn-{wwn}" : null,
            wwn is ['0', 'x', .. var digits] ? $"scsi-3{digits}" : null,
            wwn is not (null or ['0', 'x', ..]) ? $"nvme-{wwn}" : null,
        ];
        return [.. aliases.OfType<string>()];
    }

    public static string? GetModel(DiskRow disk) => GetKnown(disk.Model);

    public static string? GetSerial(DiskRow disk) => GetKnown(disk.Serial);

    /// <summary>Returns a text such as "/dev/sdb (WD40EFRX, serial WD-1234)".</summary>
    public static string Describe(DiskRow disk) => Describe(disk.DevPath, GetModel(disk), GetSerial(disk));

    public static string Describe(string? path, string? model, string? serial)
    {
        var identity = DescribeIdentity(model, serial);
        return (path, identity) switch
        {
            (null, _) => identity,
            (_, "") => path,
            _ => $"{path} ({identity})",
        };
    }

    public static string DescribeIdentity(string? model, string? serial) =>
        string.Join(", ", new[] { model, serial is null ? null : $"serial {serial}" }.OfType<string>());

    /// <summary>A link such as <c>ata-MODEL_SERIAL-part1</c> still identifies a disk that is gone.</summary>
    public static (string Model, string Serial)? ParseLink(string device) =>
        Link().Match(RemovePartition(Path.GetFileName(device))) is { Success: true } match
            ? (match.Groups["model"].Value.Replace('_', ' '), match.Groups["serial"].Value)
            : null;

    /// <summary>Returns the name or path of the disk that holds a partition.</summary>
    public static string RemovePartition(string device) => Partition().Replace(device, "");

    /// <summary>Whether the device is addressed by a name that stays the same across boots.</summary>
    public static bool IsStable(string device) => device.StartsWith("/dev/disk/by-id/", StringComparison.Ordinal);

    /// <summary>Whether the text has one of the names as a word, with or without a partition.</summary>
    public static bool IsNamed(string text, IReadOnlyCollection<string> names) =>
        Word().Matches(text).Any(word => names.Contains(RemovePartition(word.Value.TrimEnd('.', ':'))));

    private static string? GetKnown(string? text) =>
        text?.Trim() is not (null or "" or "unknown") and var known ? known : null;

    [GeneratedRegex(@"-part\d+$|(?<=\b(?:nvme\d+n\d+|mmcblk\d+))p\d+$|(?<=\b(?:[shv]d|xvd|ubd)[a-z]+)\d+$")]
    private static partial Regex Partition();

    [GeneratedRegex(@"^(?:ata|nvme|scsi-SATA|usb)[-_](?<model>.+?)_(?<serial>[^_]{4,}?)(?:_\d|-\d:\d)?$")]
    private static partial Regex Link();

    [GeneratedRegex(@"^(?<controller>nvme\d+)n\d+$")]
    private static partial Regex NvmeNamespace();

    [GeneratedRegex(@"\w[\w.:+-]*")]
    private static partial Regex Word();
}
