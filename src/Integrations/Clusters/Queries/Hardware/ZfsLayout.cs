using System.Text.RegularExpressions;
using Jarvis.Platform.Core;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Integrations.Clusters;

/// <summary>Turns the device tree of <c>zpool status</c> into groups of physical disks.</summary>
internal static partial class ZfsLayout
{
    private const string FormerPathPrefix = "was ";

    public static List<PoolGroup> Parse(ZfsPoolDetail detail, IReadOnlyList<DiskRow> disks)
    {
        var isResilvering = PoolScan.Parse(detail.Scan) is { IsResilver: true, IsRunning: true };
        return
        [
            .. from section in (detail.Children ?? []).Index()
            let role = section.Index == 0 && section.Item.Name == detail.Name
                ? PoolRole.Data
                : GetRole(section.Item.Name)
            from vdev in role is null ? [section.Item] : section.Item.Children ?? []
            select CreateGroup(vdev, role ?? PoolRole.Data, isResilvering, disks),
        ];
    }

    /// <summary>How many more disks can fail in the worst case. Null without any group for data.</summary>
    public static int? GetRedundancy(IEnumerable<PoolGroup> groups) =>
        groups.Where(group => group.HoldsData).Min(group => (int?)group.Redundancy);

    /// <summary>Returns "raidz1 of 3 disks" or "2 × mirror of 2 disks" for the groups that hold data.</summary>
    public static string? Describe(IEnumerable<PoolGroup> groups)
    {
        var kinds = groups
            .Where(group => group.Role is PoolRole.Data)
            .CountBy(group =>
                group.Name is null ? "single disk" : $"{group.Name.Split('-')[0]} of {group.Devices.Count} disks"
            )
            .Select(kind => kind.Value == 1 ? kind.Key : $"{kind.Value} × {kind.Key}")
            .ToList();
        return kinds.Count == 0 ? null : DisplayFormat.List(kinds);
    }

    public static string DescribeRedundancy(int? redundancy) =>
        redundancy switch
        {
            null => "The pool's redundancy is unknown.",
            < 0 => "Too many of the pool's disks have failed.",
            0 => "The pool has no redundancy: the next failed disk can destroy it.",
            _ => $"The pool survives the failure of any {Plural.Format(redundancy.Value, "disk")}.",
        };

    /// <summary>The share of the raw space that holds data. ZFS counts the parity of RAIDZ as allocated, but not a mirror's copies.</summary>
    public static double GetDataShare(IEnumerable<PoolGroup> groups) =>
        groups
            .Where(group => group.Role is PoolRole.Data)
            .Select(group => 1 - ((double)GetParity(group.Name) / Math.Max(1, group.Devices.Count)))
            .DefaultIfEmpty(1)
            .Max();

    private static PoolRole? GetRole(string section) =>
        section switch
        {
            "logs" => PoolRole.Log,
            "cache" => PoolRole.Cache,
            "spares" => PoolRole.Spare,
            "special" or "dedup" => PoolRole.Metadata,
            _ => null,
        };

    private static int GetParity(string? name) =>
        Parity().Match(name ?? "") switch
        {
            { Success: false } => 0,
            var match => match.Groups["parity"].Value is [var digit] ? digit - '0' : 1,
        };

    private static PoolGroup CreateGroup(
        ZfsDevice vdev,
        PoolRole role,
        bool isResilvering,
        IReadOnlyList<DiskRow> disks
    )
    {
        var isSingle = vdev.Children is not { Count: > 0 } || IsSubstitution(vdev);
        var slots = isSingle ? [vdev] : vdev.Children!;
        var tolerance = GetParity(vdev.Name) is > 0 and var parity ? parity : slots.Count - 1;
        return new(
            isSingle ? null : vdev.Name,
            role,
            tolerance - slots.Count(slot => !HasCopy(slot, isResilvering)),
            [.. slots.SelectMany(slot => ListDevices(slot, disks))]
        );
    }

    private static bool IsSubstitution(ZfsDevice device) => IsReplacement(device) || IsSpare(device);

    private static bool IsReplacement(ZfsDevice device) =>
        device.Name.StartsWith("replacing", StringComparison.Ordinal);

    private static bool IsSpare(ZfsDevice device) => device.Name.StartsWith("spare-", StringComparison.Ordinal);

    /// <summary>The first child of a substitution is the old disk. The others hold the data once the resilver has ended.</summary>
    private static bool HasCopy(ZfsDevice slot, bool isResilvering) =>
        slot.Children is { Count: > 0 } children
            ? children.Take(isResilvering ? 1 : children.Count).Any(child => HasCopy(child, isResilvering))
            : slot.State is "ONLINE" or "AVAIL" or "INUSE"
                && slot.Msg?.Contains("resilvering", StringComparison.Ordinal) is not true;

    private static List<PoolDevice> ListDevices(ZfsDevice slot, IReadOnlyList<DiskRow> disks)
    {
        if (slot.Children is not { Count: > 0 } children)
        {
            return [CreateDevice(slot, disks)];
        }

        var devices = children.SelectMany(child => ListDevices(child, disks)).ToList();
        if (IsReplacement(slot))
        {
            devices = [devices[0], .. devices.Skip(1).Select(device => device with { IsNew = true })];
        }

        devices[0] = devices[0] with
        {
            IsBeingReplaced = devices[0].IsBeingReplaced || IsReplacement(slot),
            HasSpare = devices[0].HasSpare || IsSpare(slot),
        };
        return devices;
    }

    private static PoolDevice CreateDevice(ZfsDevice leaf, IReadOnlyList<DiskRow> disks)
    {
        var formerPath = leaf.Msg?.StartsWith(FormerPathPrefix, StringComparison.Ordinal) is true
            ? leaf.Msg[FormerPathPrefix.Length..].Split(' ')[0]
            : null;
        var path = formerPath ?? leaf.Name;

        // The letter of a disk that has dropped out can belong to another disk by now.
        var isCertain =
            DiskNames.IsStable(path)
            || (formerPath is null && leaf.State is "ONLINE" or "DEGRADED" or "AVAIL" or "INUSE");
        var disk = isCertain ? DiskNames.Find(path, disks) : null;
        var link = DiskNames.ParseLink(path);
        return new(leaf.Name)
        {
            Path = path,
            Disk = disk?.DevPath,
            Model = (disk is null ? null : DiskNames.GetModel(disk)) ?? link?.Model,
            Serial = (disk is null ? null : DiskNames.GetSerial(disk)) ?? link?.Serial,
            State = leaf.State,
            ReadErrors = leaf.Read ?? 0,
            WriteErrors = leaf.Write ?? 0,
            ChecksumErrors = leaf.Cksum ?? 0,
        };
    }

    [GeneratedRegex(@"^(?:raidz|draid)(?<parity>[1-3])?")]
    private static partial Regex Parity();
}
