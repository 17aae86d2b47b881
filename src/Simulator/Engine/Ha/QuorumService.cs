namespace Jarvis.Simulator.Engine;

/// <summary>Corosync's votes: which side of the cluster has quorum, and which nodes see each other.</summary>
internal sealed class QuorumService(VirtualCluster cluster)
{
    /// <summary>Whether the side that no partition has cut off has quorum.</summary>
    public bool IsQuorate =>
        !cluster.Faults.IsActive("quorum-lost") && HasMajority(cluster.Nodes.Values.Count(n => n.IsMember), true);

    /// <summary>Null unless a <c>qdevice</c> or <c>qdevice-lost</c> fault is active. As with pvecm, an odd number of nodes selects LMS.</summary>
    public VirtualQDevice? QDevice
    {
        get
        {
            var lost = cluster.Faults.IsActive("qdevice-lost");
            if (!lost && !cluster.Faults.IsActive("qdevice"))
            {
                return null;
            }

            return cluster.Nodes.Count % 2 == 0
                ? new(!lost, "Fifty-Fifty split", 1)
                : new(!lost, "LMS", cluster.Nodes.Count - 1);
        }
    }

    /// <summary>Whether the node's side of the cluster has quorum.</summary>
    public bool IsQuorateAt(string node) =>
        !cluster.Faults.IsPartitioned(node)
            ? IsQuorate
            : !cluster.Faults.IsActive("quorum-lost")
                && HasMajority(
                    cluster.Nodes.Values.Count(n => n.IsResponding && cluster.Faults.IsPartitioned(n.Name)),
                    false
                );

    /// <summary>Whether one node sees another as online.</summary>
    public bool CanSee(string from, string other) =>
        from == other
        || (
            cluster.Faults.IsPartitioned(from)
                ? cluster.Nodes[other].IsResponding && cluster.Faults.IsPartitioned(other)
                : cluster.Nodes[other].IsMember
        );

    public void Require(string node)
    {
        if (!IsQuorateAt(node))
        {
            throw PveException.Failed("cluster not ready - no quorum?");
        }
    }

    /// <summary>Whether this many nodes have a majority. The QDevice never votes for the side that a partition cuts off.</summary>
    private bool HasMajority(int members, bool reachesQDevice)
    {
        var device = QDevice;
        var votes = members + (members > 0 && reachesQDevice && device is { Connected: true } ? device.Votes : 0);
        return votes * 2 > cluster.Nodes.Count + (device?.Votes ?? 0);
    }
}
