using Jarvis.Proxmox.Wire;

namespace Jarvis.Integrations.Clusters;

/// <summary>The responses of one poll. A value is null if its read failed or was not due.</summary>
internal sealed record ClusterReading(
    DateTimeOffset At,
    IReadOnlyList<ClusterResource>? Resources,
    IReadOnlyList<ClusterStatusRow>? Status,
    IReadOnlyList<ClusterTask>? Tasks,
    IReadOnlyDictionary<string, LiveNodeStatus> Details
)
{
    /// <summary>When the resource list was requested. <see cref="At"/> is when it arrived.</summary>
    public DateTimeOffset? RequestedAt { get; init; }

    /// <summary>The IDs of the known storages that <see cref="Resources"/> lacks on purpose.</summary>
    public IReadOnlyList<string> RemovedStorages { get; init; } = [];

    /// <summary>The recorded names by VMID, for guests that are first seen without one.</summary>
    public IReadOnlyDictionary<int, string>? StoredNames { get; init; }
}
