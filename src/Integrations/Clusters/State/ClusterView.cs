using Jarvis.Platform.Core;

namespace Jarvis.Integrations.Clusters;

/// <summary>
/// The state of a cluster as sent to the dashboard. Sizes are in bytes, rates in bytes per second, and CPU is a
/// fraction. Null means unknown and must never be shown as zero or as healthy.
/// </summary>
[SerializeOnce]
public sealed record ClusterView
{
    public required string Key { get; init; }
    public required ClusterHeader Header { get; init; }
    public required IReadOnlyList<NodeView> Nodes { get; init; }
    public required IReadOnlyList<GuestView> Guests { get; init; }
    public required IReadOnlyList<StorageView> Storages { get; init; }
    public required IReadOnlyList<TaskView> Tasks { get; init; }

    /// <summary>The VMIDs that remain in the folders of removed nodes. Their disks are still needed to recover them.</summary>
    internal IReadOnlyList<int> StrandedGuests { get; init; } = [];
}

/// <summary>Cluster-wide state.</summary>
public sealed record ClusterHeader
{
    public required string Name { get; init; }

    /// <summary>Changes when the server restarts, and when a different cluster reuses the key.</summary>
    public string Instance { get; init; } = "";

    /// <summary>The time of the last response from Proxmox; null before the first response.</summary>
    public required DateTimeOffset? ObservedAt { get; init; }

    /// <summary>The time since which the cluster has been unreachable; null while it is reachable.</summary>
    public required DateTimeOffset? UnreachableSince { get; init; }

    /// <summary>The error of the last poll; null while polls succeed.</summary>
    public required string? Error { get; init; }

    /// <summary><see cref="Error"/> without the request that failed, for messages. Not sent to clients.</summary>
    internal string? ErrorDescription
    {
        get => field ?? Error;
        init;
    }

    /// <summary>Null while unknown. A single node without a cluster is quorate.</summary>
    public required bool? Quorate { get; init; }
    public required string? Version { get; init; }
    public required AccessView? Access { get; init; }
    public required ApiUsageView? Observer { get; init; }

    /// <summary>The poll interval for nodes and guests, in seconds.</summary>
    public required double CadenceSeconds { get; init; }
}

/// <summary>
/// The token's read access. <c>Missing</c> lists the missing privileges, and <c>fixCommands</c> the commands that grant them.
/// </summary>
public sealed record AccessView(
    bool CanSeeNodes,
    bool CanSeeGuests,
    bool CanSeeStorage,
    IReadOnlyList<string> Missing,
    IReadOnlyList<string> FixCommands
);

/// <summary>The load that Jarvis put on the Proxmox API in the last minute.</summary>
public sealed record ApiUsageView(
    double CallsPerMinute,
    double BytesPerMinute,
    double? AnswerMilliseconds,
    string? Endpoint
);

public enum NodeStatus
{
    Online,
    Offline,
    Unknown,
}

public sealed record NodeView
{
    public required string Name { get; init; }
    public required NodeStatus Status { get; init; }

    [Unit(UnitKind.Fraction)]
    public double? Cpu { get; init; }

    [Unit(UnitKind.Count)]
    public int? MaxCpu { get; init; }

    [Unit(UnitKind.Bytes)]
    public long? Memory { get; init; }

    [Unit(UnitKind.Bytes)]
    public long? MaxMemory { get; init; }

    /// <summary>The part of <see cref="Memory"/> that is ZFS cache (ARC). Known from Proxmox VE 9 on, for nodes that use at least half their memory.</summary>
    [Unit(UnitKind.Bytes)]
    public long? ArcSize { get; init; }

    /// <summary>The estimate that is used if <see cref="ArcSize"/> is unknown on a node that uses ZFS.</summary>
    internal long? EstimatedArcSize { get; init; }

    /// <summary>The size of the ZFS cache is about to be read for the first time.</summary>
    internal bool IsArcPending { get; init; }

    [Unit(UnitKind.Bytes)]
    public long? Swap { get; init; }

    [Unit(UnitKind.Bytes)]
    public long? MaxSwap { get; init; }

    [Unit(UnitKind.Bytes)]
    public long? RootUsed { get; init; }

    [Unit(UnitKind.Bytes)]
    public long? RootTotal { get; init; }

    [Unit(UnitKind.Fraction)]
    public double? IoWait { get; init; }

    [Unit(UnitKind.Ratio)]
    public IReadOnlyList<double>? Load { get; init; }
    public DateTimeOffset? StartedAt { get; init; }

    /// <summary>How often the uptime has fallen since the server started.</summary>
    internal int Restarts { get; init; }

    /// <summary>When the statistics last advanced, if the status is unknown because they are stale.</summary>
    internal DateTimeOffset? StaleSince { get; init; }

    /// <summary>
    /// CPU temperature in whole degrees Celsius; null if SSH is not configured or the node has no sensor.
    /// </summary>
    [Unit(UnitKind.Celsius)]
    public double? Temperature { get; init; }
    public string? Version { get; init; }

    /// <summary>The newest Proxmox VE release that Jarvis was tested with, if this node's is newer. Otherwise null.</summary>
    public string? NewerThanTested => TestedVersions.IsExceededBy(Version) ? TestedVersions.Newest : null;
    public string? Kernel { get; init; }
    public string? CpuModel { get; init; }

    /// <summary>Proxmox no longer lists the node. The row holds its last known state.</summary>
    public bool Missing { get; init; }
    public required DateTimeOffset ObservedAt { get; init; }

    /// <summary>Used memory less the ZFS cache, which shrinks when guests need the memory.</summary>
    internal long? MemoryWithoutArc() =>
        Memory is { } used ? Math.Max(0, used - (ArcSize ?? EstimatedArcSize ?? 0)) : null;

    /// <summary>Free memory plus the ZFS cache, as far as its size is known.</summary>
    internal long? AvailableMemory() => MaxMemory - (this with { EstimatedArcSize = null }).MemoryWithoutArc();

    internal ResourceRef Ref => ResourceRef.Node(Name);
}

public enum GuestType
{
    Vm,
    Container,
}

public enum GuestStatus
{
    Running,
    Stopped,
    Paused,
    Suspended,
    Unknown,
}

public sealed record GuestView
{
    public required int Vmid { get; init; }
    public required string Name { get; init; }
    public required string Node { get; init; }
    public required GuestType Type { get; init; }
    public required GuestStatus Status { get; init; }

    /// <summary>
    /// Why the guest is paused: <c>paused</c>, <c>suspended</c> (sleep), <c>io-error</c>, <c>internal-error</c>,
    /// <c>guest-panicked</c> or <c>watchdog</c>.
    /// </summary>
    public string? Halt { get; init; }
    public double? Cpu { get; init; }
    public double? MaxCpu { get; init; }
    public long? Memory { get; init; }
    public long? MaxMemory { get; init; }

    /// <summary>The guest's memory usage on the host (Proxmox VE 9); null if not reported.</summary>
    public long? MemoryHost { get; init; }
    public long? Disk { get; init; }
    public long? MaxDisk { get; init; }
    public double? NetIn { get; init; }
    public double? NetOut { get; init; }
    public double? DiskRead { get; init; }
    public double? DiskWrite { get; init; }
    public DateTimeOffset? StartedAt { get; init; }
    public IReadOnlyList<string> Tags { get; init; } = [];
    public string? Pool { get; init; }
    public string? Lock { get; init; }
    public string? HaState { get; init; }
    public bool Template { get; init; }

    /// <summary>When the guest got its VMID, if that is known. Earlier tasks with this VMID are not its own.</summary>
    public DateTimeOffset? VmidSince { get; init; }

    /// <summary>How often the uptime has fallen since the server started.</summary>
    internal int Restarts { get; init; }

    /// <summary>How often the boot disk was resized since the server started.</summary>
    internal int DiskResizes { get; init; }

    /// <summary>The ID of the ZFS storage whose free space makes <see cref="MaxDisk"/> smaller than the container's quota.</summary>
    internal string? DiskLimitedBy { get; init; }

    /// <summary>While the status is unknown, the status before that. Null if there was none.</summary>
    internal GuestStatus? LastKnownStatus { get; init; }

    /// <summary>Proxmox no longer lists the guest. The row holds its last known state.</summary>
    public bool Missing { get; init; }

    /// <summary>
    /// True if the guest is running, paused or in an unknown state. Like a running guest, a paused guest loses its
    /// memory when its node goes down.
    /// </summary>
    internal bool MayBeRunning() => !Missing && Status is not (GuestStatus.Stopped or GuestStatus.Suspended);

    /// <summary>Whether the guest is stopped or hibernated, or was when its status was last known.</summary>
    internal bool WasLastSeenOff() => (LastKnownStatus ?? Status) is GuestStatus.Stopped or GuestStatus.Suspended;

    internal ResourceRef Ref => ResourceRef.Guest(Vmid);

    /// <summary>For example "immich (111)".</summary>
    internal string DisplayName => ResourceRef.FormatGuest(Name, Vmid);
}

public enum StorageStatus
{
    Available,
    Unavailable,
    Unknown,
}

public sealed record StorageView
{
    /// <summary><c>NAME</c> when shared, else <c>NODE/NAME</c>.</summary>
    public required string Id { get; init; }
    public required string Name { get; init; }

    /// <summary>Null when shared.</summary>
    public required string? Node { get; init; }

    /// <summary>The best node to query about this storage. Not sent to clients.</summary>
    internal string? QueryNode { get; init; }
    public required bool Shared { get; init; }
    public required string Type { get; init; }
    public required StorageStatus Status { get; init; }
    public IReadOnlyList<string> Content { get; init; } = [];
    public long? Used { get; init; }
    public long? Total { get; init; }
    public bool Missing { get; init; }

    /// <summary>The unused space that Proxmox does not offer, such as a file system's reserved blocks.</summary>
    internal long Reserved { get; init; }

    /// <summary>The space that <c>pvesm status</c> shows as available.</summary>
    public long? Free => Total - Used is { } unused ? Math.Max(0, unused - Reserved) : null;

    /// <summary>For a shared storage, its status on each node that it is configured for.</summary>
    internal IReadOnlyList<StorageOnNode> OnNodes { get; init; } = [];

    /// <summary>Whether the node can store this content type here now.</summary>
    internal bool CanStore(string node, string content) =>
        !Missing && StatusOn(node) is StorageStatus.Available && Content.Contains(content, StringComparer.Ordinal);

    /// <summary>Null when the storage is not configured for that node.</summary>
    internal StorageStatus? StatusOn(string node)
    {
        if (OnNodes.Count > 0)
        {
            return OnNodes.FirstOrDefault(n => n.Node == node)?.Status;
        }

        return Node is null || Node == node ? Status : null;
    }

    internal ResourceRef Ref => ResourceRef.Storage(Id);
}

internal sealed record StorageOnNode(string Node, StorageStatus Status);

public enum TaskState
{
    Running,
    Ok,
    Warning,
    Failed,
    Unknown,
}

public sealed record TaskView(
    string Upid,
    string Node,
    string Type,
    string Target,
    string User,
    DateTimeOffset StartedAt,
    DateTimeOffset? EndedAt,
    TaskState State,
    string? ExitStatus
);
