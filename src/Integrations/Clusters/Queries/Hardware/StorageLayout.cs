using System.Text.Json;
using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Integrations.Clusters;

/// <summary>A ZFS pool or an LVM volume group. <c>Row</c> and <c>Detail</c> are null for a volume group.</summary>
internal sealed record PoolLayout(string Name, IReadOnlyList<PoolGroup> Groups)
{
    public ZfsPool? Row { get; init; }
    public ZfsPoolDetail? Detail { get; init; }

    public IEnumerable<PoolDevice> Devices => Groups.SelectMany(group => group.Devices);

    /// <summary>Whether the pool has the name that Proxmox's installer gives the one for the root file system.</summary>
    public bool IsSystemPool => Name == (Row is null ? "pve" : "rpool");

    public string Label => Row is null ? $"volume group {Name}" : $"ZFS pool {Name}";

    /// <summary>The data that the pool has written, without parity. A storage's usage above it is only reserved.</summary>
    public long? WrittenBytes => (long?)(Row?.Alloc * ZfsLayout.GetDataShare(Groups));
}

/// <summary>Which physical disks make up a node's ZFS pools and LVM volume groups.</summary>
internal sealed record StorageLayout(IReadOnlyList<DiskRow> Disks, IReadOnlyList<PoolLayout> Pools)
{
    private const int MaxPools = 20;

    /// <summary>Wakes no disk.</summary>
    public static async Task<StorageLayout> ReadAsync(
        ProxmoxClient client,
        string node,
        CancellationToken cancellationToken
    )
    {
        var disks = await client.GetDisksAsync(node, withSmart: false, cancellationToken);
        List<PoolLayout> pools = [];
        foreach (var pool in (await ZfsHealth.ListPoolsAsync(client, node, cancellationToken)).Take(MaxPools))
        {
            var detail = await client.GetZfsPoolAsync(node, pool.Name, cancellationToken);
            pools.Add(new(pool.Name, ZfsLayout.Parse(detail, disks)) { Row = pool, Detail = detail });
        }

        var groups = await client.GetJsonAsync("/nodes/{node}/disks/lvm", [node], [], cancellationToken);
        pools.AddRange(
            ListChildren(groups)
                .Select(group => new PoolLayout(
                    GetName(group),
                    [.. ListChildren(group).Select(volume => CreateGroup(GetName(volume), disks))]
                ))
        );
        return new(disks, pools);
    }

    /// <summary>A volume group and a ZFS pool can have the same name.</summary>
    public PoolLayout? FindPool(string? name, bool isZfs) =>
        Pools.FirstOrDefault(pool => pool.Name == name && pool.Row is not null == isZfs);

    /// <summary>Returns the pool below a storage, or null if that is unknown.</summary>
    /// <param name="type">The storage's type.</param>
    /// <param name="pool">Its dataset, volume group or thin pool.</param>
    /// <param name="path">Its folder.</param>
    public PoolLayout? FindPool(string? type, string? pool, string? path) =>
        (type, path) switch
        {
            ("zfspool" or "lvm" or "lvmthin", _) => FindPool(pool?.Split('/')[0], isZfs: type is "zfspool"),
            (_, "/var/lib/vz") => Pools.FirstOrDefault(candidate => candidate.IsSystemPool),
            _ => null,
        };

    /// <summary>Returns the disks by the name of their pool. A device that is on no known disk keeps its own name.</summary>
    public ILookup<string, string> GetDisksByPool() =>
        Pools
            .SelectMany(pool => pool.Devices.Select(device => (Pool: pool.Name, Disk: device.Disk ?? device.Path)))
            .Distinct()
            .ToLookup(entry => entry.Pool, entry => entry.Disk, StringComparer.Ordinal);

    /// <summary>Returns the pools whose data would be lost with a disk.</summary>
    public List<PoolLayout> ListPoolsLostWith(string disk) =>
        [.. Pools.Where(pool => pool.Groups.Any(group => group.HoldsData && IsLostWith(group, disk)))];

    /// <summary>Says what the loss of a disk would mean for the pools on it.</summary>
    public string DescribeLoss(DiskRow disk)
    {
        var lost = ListPoolsLostWith(disk.DevPath);
        var sentences = Pools
            .Where(pool => pool.Devices.Any(device => device.Disk == disk.DevPath))
            .Select(pool =>
                lost.Contains(pool)
                    ? $"The {pool.Label} has no other copy of its data, and would be lost with it."
                    : $"The {pool.Label} survives its loss."
            )
            .ToList();
        return (sentences.Count, disk.Used) switch
        {
            (> 0, _) => string.Join(' ', sentences),
            (_, null or "") => "Proxmox reports it as unused.",
            _ =>
                $"It is in no ZFS pool or volume group, and Proxmox reports its use as “{disk.Used}”. What it holds is unknown.",
        };
    }

    /// <summary>Returns the faults that the pools report for a disk, which can pass SMART all the same.</summary>
    public List<string> ListFaults(DiskRow disk) =>
        [
            .. from pool in Pools
            from device in pool.Devices
            where device.Disk == disk.DevPath && (!device.IsWorking || device.HasErrors)
            select $"{(device.IsWorking ? device.ErrorCounts : device.State)} in {pool.Label}",
        ];

    /// <summary>Returns the steps that take a failing disk out of its ZFS pool. Empty if it is in none.</summary>
    public List<RepairStep> ListReplacementSteps(DiskRow disk) =>
        (
            from pool in Pools
            from device in pool.Devices
            where pool.Row is not null && device.Disk == disk.DevPath
            select new DiskProcedure(pool.Name, pool.Groups, Disks).ForDevice(device, pool.Detail)
        ).FirstOrDefault() ?? [];

    /// <summary>A disk with too many errors already counts as failed, although it may still hold the only copy.</summary>
    private static bool IsLostWith(PoolGroup group, string disk)
    {
        var devices = group.Devices.Where(device => device.Disk == disk).ToList();
        return devices.Count > 0 && devices.Count(device => device.IsWorking && !device.IsNew) > group.Redundancy;
    }

    /// <summary>LVM spreads volumes over its disks without a copy. RAID below it is not visible here.</summary>
    private static PoolGroup CreateGroup(string physicalVolume, IReadOnlyList<DiskRow> disks)
    {
        var disk = DiskNames.Find(physicalVolume, disks);
        var device = new PoolDevice(physicalVolume)
        {
            Disk = disk?.DevPath,
            Model = disk is null ? null : DiskNames.GetModel(disk),
            Serial = disk is null ? null : DiskNames.GetSerial(disk),
            State = physicalVolume is "[unknown]" ? "UNAVAIL" : null,
        };
        return new(null, PoolRole.Data, device.IsWorking ? 0 : -1, [device]);
    }

    private static JsonElement[] ListChildren(JsonElement item) =>
        item.ValueKind is JsonValueKind.Object
        && item.TryGetProperty("children", out var children)
        && children.ValueKind is JsonValueKind.Array
            ? [.. children.EnumerateArray().Where(child => child.ValueKind is JsonValueKind.Object)]
            : [];

    private static string GetName(JsonElement item) => item.TryGetProperty("name", out var name) ? name.ToString() : "";
}
