namespace Jarvis.Integrations.Clusters;

/// <summary>
/// The file systems of a VM, or the mount points of a container. Proxmox itself reports only a container's root file
/// system. <c>Mounts</c> is empty for a VM without an agent.
/// </summary>
internal sealed record FileSystemUsage(IReadOnlyList<MountUsage> Mounts)
{
    /// <summary>The largest file systems, whose usage is kept in the history.</summary>
    public IReadOnlyList<RecordedMount> Recorded { get; init; } = [];

    /// <summary>The mount points in a container's configuration that the last read did not find.</summary>
    public IReadOnlyList<string> Unmeasured { get; init; } = [];

    /// <summary>A container's root disk, whose usage Proxmox reports.</summary>
    public GuestVolume? RootVolume { get; init; }

    /// <summary>The last read has failed or was denied. Any values are from before it.</summary>
    public bool IsStale { get; init; }
}

internal sealed record MountUsage(string MountPoint, long UsedBytes, long TotalBytes)
{
    public const int MaxPathLength = 200;

    /// <summary>A subvolume that reports less than this share of its quota has run into the end of its pool.</summary>
    private const double MinQuotaShare = 0.9;

    /// <summary>A Windows drive fills its disk, except for the partitions for booting and recovery.</summary>
    private const double MinDriveShare = 0.8;

    /// <summary>A root file system with at most this share available counts as full.</summary>
    private const double FullShare = 0.005;

    /// <summary>More data than this shows that the reserve was reduced, or that the container may use it.</summary>
    private const double MaxFullImageShare = 0.95;

    /// <summary>Where space has to be freed if a larger volume would not help. Null if the file system can grow.</summary>
    public string? LimitedBy { get; private init; }

    /// <summary>The disk of a Windows drive, such as <c>scsi0</c>. Null if it is not known, and for other systems.</summary>
    public string? Disk { get; private init; }

    /// <summary>The size from which a growth is proposed, or null.</summary>
    public long? GrowableBytes => LimitedBy is null ? TotalBytes : null;

    /// <summary>
    /// Returns a container's root file system from Proxmox's figures, which count the space that ext4 reserves as free.
    /// A full image therefore shows 93 to 95 %. Its reserve is left out once only that is left.
    /// </summary>
    public static MountUsage ForContainerRoot(long used, long total, GuestVolume? volume)
    {
        if (volume is not { IsHostPath: false, IsSubvolume: false, SizeBytes: > 0 and var size })
        {
            return new("/", used, total);
        }

        // The default of mkfs.ext4, and the kernel's own reserve.
        var reserve = (size / 20) + Math.Min(size / 50, 16L << 20);
        var available = total - reserve - used;
        // A resize leaves a somewhat smaller reserve, so the available space can seem negative.
        var isFull = available <= total * FullShare && used < total * MaxFullImageShare;
        return new("/", used, isFull ? Math.Max(used, total - reserve) : total);
    }

    /// <summary>Adds what a container's configuration says about this mount point.</summary>
    public MountUsage OnVolume(GuestVolume volume)
    {
        var isLimited =
            volume.IsSubvolume && (volume.SizeBytes is not > 0 || TotalBytes < volume.SizeBytes * MinQuotaShare);
        return this with
        {
            LimitedBy =
                volume.IsHostPath ? $"the node's path {Show(volume.Source)}"
                : isLimited ? $"the storage {volume.Storage}"
                : null,
        };
    }

    /// <summary>Finds the disk of a Windows drive: the VM's only disk, or the only one of its size.</summary>
    public MountUsage OnDisks(IReadOnlyList<GuestVolume> disks)
    {
        var candidates =
            disks.Count == 1
                ? disks
                :
                [
                    .. disks.Where(disk =>
                        TotalBytes <= disk.SizeBytes && TotalBytes >= disk.SizeBytes * MinDriveShare
                    ),
                ];
        var isDrive = MountPoint is [_, ':', '\\'];
        return isDrive && candidates is [{ IsHostPath: false } only] ? this with { Disk = only.Slot } : this;
    }

    /// <summary>The guest chooses its mount points, and alerts reach notifications and model prompts.</summary>
    public static string Show(string mountPoint) =>
        string.Concat(
            mountPoint
                .Take(48)
                .Select(c => char.IsAsciiLetterOrDigit(c) || c is '/' or '\\' or ':' or '.' or '-' ? c : '_')
        );
}

/// <summary>A file system and the name of its series in the history.</summary>
internal sealed record RecordedMount(string Series, MountUsage Usage);

/// <summary>All writable mounts of a container, or the reason why they are unknown.</summary>
internal sealed record ContainerMounts(GuestView Container, IReadOnlyList<MountUsage> Mounts, string? Error);

/// <summary>Measures mounts inside containers, which Proxmox's API cannot do.</summary>
internal interface IContainerMountReader
{
    Task<IReadOnlyList<ContainerMounts>> ReadAsync(
        LiveCluster cluster,
        IReadOnlyList<GuestView> containers,
        CancellationToken cancellationToken
    );
}
