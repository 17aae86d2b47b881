using System.Globalization;
using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Operations.Nodes;

/// <summary>The state to which Ceph must return after a node's reboot. <c>SetsNoout</c> is false for a flag that was already set.</summary>
internal sealed record CephBaseline(IReadOnlyList<int> UpOsds, bool HasMonitor, int DegradedPgs, bool SetsNoout);

/// <summary>Ceph as it concerns the reboot of one node.</summary>
/// <param name="Status">The status of the whole Ceph cluster.</param>
/// <param name="UpOsds">IDs of the node's OSDs that are up.</param>
/// <param name="HasMonitor">Whether a monitor named after the node is in quorum.</param>
/// <param name="IsNooutSet">Whether the cluster-wide noout flag is set.</param>
internal sealed record CephNodeState(CephStatus Status, IReadOnlyList<int> UpOsds, bool HasMonitor, bool IsNooutSet)
{
    /// <summary>Placement groups that are inactive or lack replicas. Scrubbing and rebalancing do not count.</summary>
    public int DegradedPgs =>
        (Status.PgMap?.PgsByState ?? [])
            .Where(s =>
                s.StateName.Split('+') is var parts
                && (!parts.Contains("active") || parts.Any(p => p is "degraded" or "undersized" or "stale"))
            )
            .Sum(s => s.Count);

    public string HealthChecks =>
        string.Join(
            "; ",
            (Status.Health?.Checks ?? new Dictionary<string, CephCheck>())
                .Select(c => c.Value.Summary?.Message ?? c.Key)
                .DefaultIfEmpty("no details")
        );

    /// <summary>Returns null if the node has no Ceph.</summary>
    /// <exception cref="ProxmoxException">Ceph cannot be read.</exception>
    public static async Task<CephNodeState?> ReadAsync(
        ProxmoxClient client,
        string node,
        CancellationToken cancellationToken
    )
    {
        if (await client.GetNodeCephStatusNowAsync(node, cancellationToken) is not { } status)
        {
            return null;
        }

        var tree = await client.GetCephOsdsNowAsync(node, cancellationToken);
        return new(
            status,
            [.. FindUpOsds(tree.Root, node, false).Distinct().Order()],
            status.QuorumNames?.Contains(node) is true,
            tree.Flags?.Split(',').Contains("noout") is true
        );
    }

    public CephBaseline ToBaseline() => new(UpOsds, HasMonitor, DegradedPgs, !IsNooutSet && UpOsds.Count > 0);

    /// <summary>The daemons that the reboot stops, as Ceph's service type and ID.</summary>
    public IEnumerable<(string Service, string Id)> GetDaemons(string node)
    {
        var osds = UpOsds.Select(id => ("osd", id.ToString(CultureInfo.InvariantCulture)));
        return HasMonitor ? osds.Append(("mon", node)) : osds;
    }

    /// <summary>Describes what has not yet returned to the state before the reboot; null once Ceph has recovered.</summary>
    public string? FindPendingRecovery(CephBaseline before)
    {
        if (before.UpOsds.Except(UpOsds).ToList() is [_, ..] down)
        {
            return $"still down: {string.Join(", ", down.Select(id => $"osd.{id}"))}";
        }

        if (before.HasMonitor && !HasMonitor)
        {
            return "the node's monitor is not in quorum";
        }

        return DegradedPgs > before.DegradedPgs ? $"{DegradedPgs} placement groups are degraded" : null;
    }

    private static IEnumerable<int> FindUpOsds(CephOsdNode item, string node, bool isOnNode)
    {
        isOnNode |= item.Host == node || (item.Type == "host" && item.Name == node);
        if (item is { Type: "osd", Status: "up", Id: { } id } && isOnNode)
        {
            return [id];
        }

        return (item.Children ?? []).SelectMany(child => FindUpOsds(child, node, isOnNode));
    }
}
