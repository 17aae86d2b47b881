using Jarvis.Server.Clusters.State;

namespace Jarvis.Server.Clusters.Queries.Guests;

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

    /// <summary>The last read has failed or was denied. Any values are from before it.</summary>
    public bool IsStale { get; init; }
}

internal sealed record MountUsage(string MountPoint, long UsedBytes, long TotalBytes)
{
    public const int MaxPathLength = 200;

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
