using System.Globalization;

namespace Jarvis.Simulator.Engine;

/// <summary>A storage from the cluster configuration, with its state on each node.</summary>
internal sealed class VirtualStorage
{
    private readonly Dictionary<string, long> usedByVolumes = new(StringComparer.Ordinal);
    private readonly List<VirtualStorageVolume> volumes = [];

    public required string Id { get; init; }

    /// <summary>dir, lvmthin, zfspool, nfs, pbs …</summary>
    public required string Type { get; init; }
    public required string Content { get; set; }
    public required bool Shared { get; set; }
    public required ulong Key { get; init; }

    /// <summary>Restricted to these nodes; empty means all.</summary>
    public IReadOnlyList<string> Nodes { get; set; } = [];

    /// <summary>path, pool, server, export, vgname, thinpool, datastore … as configured.</summary>
    public IReadOnlyDictionary<string, string> Settings { get; set; } = new Dictionary<string, string>();
    public bool Enabled { get; set; } = true;

    /// <summary>The storage's own <c>prune-backups</c> setting, such as keep-last=3.</summary>
    public string? Retention => Settings.GetValueOrDefault("prune-backups");

    /// <summary>The storage's <c>max-protected-backups</c> setting. -1 means no limit.</summary>
    public int? MaxProtectedBackups =>
        Settings.TryGetValue("max-protected-backups", out var limit)
            ? int.Parse(limit, CultureInfo.InvariantCulture)
            : null;

    /// <summary>Capacity in bytes by node. Shared storage uses the key "".</summary>
    public Dictionary<string, long> Total { get; } = new(StringComparer.Ordinal);

    /// <summary>The bytes that the file system holds back, which count as neither used nor available.</summary>
    public long Reserved { get; set; }

    /// <summary>Bytes used by anything other than the volumes, by node.</summary>
    public Dictionary<string, long> BaseUsed { get; } = new(StringComparer.Ordinal);
    public double GrowthPerDay { get; init; }
    public DateTimeOffset Origin { get; init; }

    /// <summary>Nodes on which it is unreachable ("*" for all).</summary>
    public HashSet<string> OfflineOn { get; } = new(StringComparer.Ordinal);

    /// <summary>
    /// Bytes already added by a disk-fill fault. More are added at <see cref="FillPerSecond"/> from
    /// <see cref="FillSince"/>.
    /// </summary>
    public long FillBytes { get; set; }
    public double FillPerSecond { get; set; }
    public DateTimeOffset FillSince { get; set; }
    public string? FillNode { get; set; }

    /// <summary>Whether the fill is a ZFS reservation, which the storage counts as used but its pool not as allocated.</summary>
    public bool IsFillReserved { get; set; }

    /// <summary>The API never returns it.</summary>
    public string? Password { get; set; }

    public IReadOnlyList<VirtualStorageVolume> Volumes => volumes;
    public bool IsFile => Type is "dir" or "nfs" or "cifs" or "cephfs";

    public bool IsConfiguredOn(string node) => Nodes.Count == 0 || Nodes.Contains(node);

    public bool IsActiveOn(string node) =>
        Enabled && IsConfiguredOn(node) && !OfflineOn.Contains("*") && !OfflineOn.Contains(node);

    public bool SupportsContent(string content) => Content.Split(',').Contains(content);

    public long TotalOn(string node) => Total.GetValueOrDefault(Shared ? "" : node);

    public long UsedOn(string node, DateTimeOffset at)
    {
        var nodeKey = Shared ? "" : node;
        var total = Total.GetValueOrDefault(nodeKey);
        var days = (at - Origin).TotalDays;
        var used =
            BaseUsed.GetValueOrDefault(nodeKey)
            + usedByVolumes.GetValueOrDefault(nodeKey)
            + (GrowthPerDay * days)
            + (total * .0012 * Noise.Smooth(Key + (ulong)nodeKey.Length, VirtualGuest.ToUnixSeconds(at), 20_000));
        if (FillNode is null || FillNode == node)
        {
            used += FilledAt(at);
        }

        return (long)Math.Clamp(used, total * .001, total);
    }

    public double FilledAt(DateTimeOffset at) =>
        FillBytes + (FillPerSecond > 0 && at > FillSince ? FillPerSecond * (at - FillSince).TotalSeconds : 0);

    public VirtualStorageVolume? Find(string volid, string node) =>
        volumes.Find(v => v.VolId == volid && (v.Node is null || v.Node == node));

    public IEnumerable<VirtualStorageVolume> GetVolumesOn(string node) =>
        volumes.Where(v => v.Node is null || v.Node == node);

    public void Add(VirtualStorageVolume volume)
    {
        volumes.Add(volume);
        TrackUsage(volume, 1);
    }

    public void Remove(VirtualStorageVolume volume)
    {
        if (volumes.Remove(volume))
        {
            TrackUsage(volume, -1);
        }
    }

    public void Resize(VirtualStorageVolume volume, long size)
    {
        TrackUsage(volume, -1);
        volume.Used += (long)((size - volume.Size) * .02);
        volume.Size = size;
        TrackUsage(volume, 1);
    }

    /// <summary>Returns a volume's space above <paramref name="needed"/> to the storage.</summary>
    public void Trim(VirtualStorageVolume volume, long needed)
    {
        TrackUsage(volume, -1);
        volume.Used = Math.Min(volume.Used, needed);
        TrackUsage(volume, 1);
    }

    private void TrackUsage(VirtualStorageVolume volume, int sign)
    {
        var nodeKey = volume.Node ?? "";
        usedByVolumes[nodeKey] = usedByVolumes.GetValueOrDefault(nodeKey) + (sign * volume.Used);
    }

    /// <summary>Returns the error if the guest cannot get another protected backup here, or null.</summary>
    /// <param name="node">The node that accesses the storage.</param>
    /// <param name="vmid">The guest.</param>
    /// <param name="subtype">The guest's type.</param>
    /// <param name="mayManage">Whether the user has Datastore.Allocate, which lifts the default limit.</param>
    public string? FindProtectionError(string node, int? vmid, string? subtype, bool mayManage)
    {
        var limit = MaxProtectedBackups ?? (mayManage ? -1 : 5);
        var count = GetVolumesOn(node)
            .Count(v => v is { Content: "backup", Protected: true } && v.VmId == vmid && v.Subtype == subtype);
        return limit >= 0 && count >= limit
            ? $"The number of protected backups per guest is limited to {limit} on storage '{Id}'"
            : null;
    }
}
