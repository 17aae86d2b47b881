using System.Collections.Immutable;

namespace Jarvis.Integrations.Clusters;

/// <summary>What is off on purpose in a cluster, because Jarvis reboots it or has shut it down. Empty on a watcher.</summary>
internal sealed record PlannedDowntime
{
    /// <summary>The event that records a reboot by Jarvis, so that it can be told from others later.</summary>
    public const string RebootRequestedEvent = "node.reboot-requested";

    /// <summary>
    /// A reboot has no task of its own, and a standalone node can be gone before a poll shows the task that stops its
    /// guests.
    /// </summary>
    public ImmutableList<string> RebootingNodes { get; init; } = [];

    /// <summary>The open and the latest completed shutdowns.</summary>
    public IReadOnlyList<PlannedShutdown> Shutdowns { get; init; } = [];

    /// <summary>Null if every shutdown is undone.</summary>
    public OpenShutdown? OpenShutdown { get; init; }

    /// <summary>
    /// Returns what the shutdowns exempt from alerts. A shutdown that nobody finishes must not silence a running
    /// cluster, so its part shrinks once the cluster is back.
    /// </summary>
    public ShutdownCoverage GetCoverage(ClusterSnapshot snapshot, DateTimeOffset now)
    {
        var isUnreachable = snapshot.View.Header.UnreachableSince is not null;
        var isClusterUp = !isUnreachable && snapshot.View.Header is { Error: null, Quorate: true };
        var isWholeCluster = false;
        HashSet<string> nodes = new(StringComparer.Ordinal);
        HashSet<int> guests = [];
        foreach (var shutdown in Shutdowns.Where(s => s.IsOpen || now < s.AttendedUntil))
        {
            var isAttended = now < shutdown.AttendedUntil;
            var isExpected = isUnreachable ? shutdown.ExplainsSilence : shutdown.OffNodes.Count > 0 && !isClusterUp;
            var stillOff = shutdown.OffNodes.Where(node => snapshot.Node(node)?.Status is not NodeStatus.Online);
            isWholeCluster |= shutdown.AffectsAll && (isAttended || isExpected);
            nodes.UnionWith(isAttended ? shutdown.Nodes : stillOff);
            guests.UnionWith(shutdown.StoppedGuests.Where(g => isAttended || !g.IsRestored).Select(g => g.Vmid));
        }

        return new(isWholeCluster, nodes, guests);
    }

    /// <summary>Whether the node was shut down at an earlier time, or on its way down or up.</summary>
    public bool WasShutDown(string node, DateTimeOffset at, ClusterSnapshot snapshot, DateTimeOffset now)
    {
        var isOff = GetCoverage(snapshot, now).Nodes.Contains(node);
        return Shutdowns.Any(shutdown =>
            at >= shutdown.StartedAt
            && (at <= shutdown.UpdatedAt || (isOff && shutdown.IsOpen))
            && shutdown.Nodes.Contains(node)
        );
    }
}

/// <summary>One shutdown by Jarvis, and the start that undoes it.</summary>
internal sealed record PlannedShutdown
{
    public required DateTimeOffset StartedAt { get; init; }
    public required DateTimeOffset UpdatedAt { get; init; }

    /// <summary>Until then, a run works on the shutdown or just did, or the armed power plan is going to.</summary>
    public required DateTimeOffset AttendedUntil { get; init; }
    public required bool IsOpen { get; init; }
    public required bool AffectsAll { get; init; }

    /// <summary>Whether the shutdown is the reason if the whole cluster does not answer.</summary>
    public required bool ExplainsSilence { get; init; }
    public required IReadOnlyList<string> Nodes { get; init; }

    /// <summary>The nodes that were asked to power off, and that have neither run nor been given up since.</summary>
    public required IReadOnlyList<string> OffNodes { get; init; }
    public required IReadOnlyList<(int Vmid, bool IsRestored)> StoppedGuests { get; init; }
}

/// <summary>What the health state and the events need to know about the shutdowns that are not undone yet.</summary>
/// <param name="Summary">One sentence for the health state.</param>
/// <param name="Nodes">The nodes that are expected to be off, or on their way down or up.</param>
internal sealed record OpenShutdown(string Summary, IReadOnlySet<string> Nodes)
{
    /// <summary>The nodes that a running start has woken. Only their storages and guests are still on their way up.</summary>
    public IReadOnlyList<string> WokenNodes { get; init; } = [];
    public bool ExplainsQuorumLoss { get; init; }
    public bool ExplainsSilence { get; init; }

    /// <summary>Whether the shutdown explains a failed read of this node, or with null of the whole cluster.</summary>
    public bool ExplainsFailedRead(string? node) => ExplainsSilence || (node is not null && Nodes.Contains(node));
}

/// <summary>The parts of a cluster that count as in maintenance, because Jarvis has shut them down.</summary>
/// <param name="IsWholeCluster">Whether the cluster is also expected to lose quorum and to become unreachable.</param>
/// <param name="Nodes">Nodes, including their guests and storages.</param>
/// <param name="Guests">Guests on other nodes.</param>
internal sealed record ShutdownCoverage(bool IsWholeCluster, IReadOnlySet<string> Nodes, IReadOnlySet<int> Guests)
{
    public bool Covers(string target, string? node) =>
        IsWholeCluster
        || (node is not null && Nodes.Contains(node))
        || (ResourceRef.Parse(target).Vmid is { } vmid && Guests.Contains(vmid));
}
