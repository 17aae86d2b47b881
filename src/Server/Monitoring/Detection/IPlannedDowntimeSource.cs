using Jarvis.Server.Clusters.State;

namespace Jarvis.Server.Monitoring.Detection;

/// <summary>The parts of a cluster that Jarvis has shut down. They count as in maintenance.</summary>
/// <param name="IsWholeCluster">Whether the cluster is also expected to lose quorum and to become unreachable.</param>
/// <param name="Nodes">Nodes, including their guests and storages.</param>
/// <param name="Guests">Guests on other nodes.</param>
internal sealed record PlannedDowntime(bool IsWholeCluster, IReadOnlySet<string> Nodes, IReadOnlySet<int> Guests)
{
    public bool Covers(string target, string? node) =>
        IsWholeCluster
        || (node is not null && Nodes.Contains(node))
        || (ResourceRef.Parse(target).Vmid is { } vmid && Guests.Contains(vmid));
}

/// <summary>Tells the monitor what is off on purpose.</summary>
internal interface IPlannedDowntimeSource
{
    /// <summary>Returns null if nothing is off on purpose, or if that cannot be read.</summary>
    Task<PlannedDowntime?> FindAsync(LiveCluster cluster, CancellationToken cancellationToken);

    /// <summary>Whether the node was off on purpose at that time, or on its way down or up.</summary>
    Task<bool> WasOffAsync(LiveCluster cluster, string node, DateTimeOffset at, CancellationToken cancellationToken);
}
