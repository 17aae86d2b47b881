using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Integrations.Clusters;

/// <summary>The corosync votes that remain after some nodes go down.</summary>
/// <param name="Remaining">Votes of the remaining online nodes, and of the QDevice if it is connected.</param>
/// <param name="Expected">All votes, including those of offline nodes and of a disconnected QDevice.</param>
/// <param name="Note">What the operator should know about the QDevice; null if the cluster has none.</param>
internal sealed record QuorumVotes(int Remaining, int Expected, string? Note)
{
    public int Needed => (Expected / 2) + 1;

    public static Task<QuorumVotes> ReadAsync(
        LiveStateReader stateReader,
        LiveCluster cluster,
        IReadOnlySet<string> goingDown,
        CancellationToken cancellationToken
    ) => ReadAsync(stateReader.GetClient(cluster), cluster, goingDown, cancellationToken);

    public static async Task<QuorumVotes> ReadAsync(
        ProxmoxClient client,
        LiveCluster cluster,
        IReadOnlySet<string> goingDown,
        CancellationToken cancellationToken
    )
    {
        var nodes = await ReadNodesAsync(client, cluster, cancellationToken);
        var members = await ReadMembersAsync(client, cancellationToken);
        try
        {
            return Count(nodes, members, await client.GetWorstQDeviceAsync(goingDown, cancellationToken), goingDown);
        }
        catch (ProxmoxException)
        {
            return Count(nodes, members, null, goingDown) with { Note = "Could not check for a QDevice." };
        }
    }

    internal static QuorumVotes Count(
        IReadOnlyList<NodeView> nodes,
        IReadOnlyList<JoinNode> members,
        QDeviceStatus? device,
        IReadOnlySet<string> goingDown
    )
    {
        int GetVotes(NodeView node) => members.FirstOrDefault(m => m.Name == node.Name)?.QuorumVotes ?? 1;

        var expected = nodes.Sum(GetVotes);
        var remaining = nodes.Where(n => n.Status is NodeStatus.Online && !goingDown.Contains(n.Name)).Sum(GetVotes);
        if (device is null)
        {
            return new(remaining, expected, null);
        }

        var votes = device.Algorithm == "LMS" ? nodes.Count - 1 : 1;
        return device.IsConnected
            ? new(remaining + (remaining > 0 ? votes : 0), expected + votes, "The QDevice's vote is included.")
            : new(remaining, expected + votes, "The QDevice is disconnected and does not vote.");
    }

    /// <summary>A node whose pvestatd has stalled has an unknown status, but votes as long as corosync lists it as online.</summary>
    private static async Task<List<NodeView>> ReadNodesAsync(
        ProxmoxClient client,
        LiveCluster cluster,
        CancellationToken cancellationToken
    )
    {
        var nodes = cluster.Current.View.Nodes.Where(n => !n.Missing).ToList();
        if (!nodes.Exists(n => n.Status is NodeStatus.Unknown))
        {
            return nodes;
        }

        try
        {
            var rows = await client.GetClusterStatusAsync(cancellationToken);
            var online = rows.Where(row => row is { Type: "node", Online: true }).Select(row => row.Name).ToList();
            return nodes.ConvertAll(n =>
                n.Status is NodeStatus.Unknown && online.Contains(n.Name) ? n with { Status = NodeStatus.Online } : n
            );
        }
        catch (ProxmoxException)
        {
            return nodes;
        }
    }

    private static async Task<IReadOnlyList<JoinNode>> ReadMembersAsync(
        ProxmoxClient client,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return (await client.GetJoinInfoAsync(cancellationToken)).NodeList;
        }
        catch (ProxmoxException)
        {
            // Each node then counts with corosync's default of one vote.
            return [];
        }
    }
}
