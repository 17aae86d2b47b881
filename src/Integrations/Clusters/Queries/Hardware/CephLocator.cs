using System.Runtime.CompilerServices;
using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Integrations.Clusters;

/// <summary>Ceph's status, and a node that has Ceph installed; <c>Node</c> is null when none is known.</summary>
internal sealed record LocatedCeph(CephStatus Status, string? Node);

/// <summary>Finds Ceph in a cluster. A node without the Ceph packages answers "not installed", even for
/// /cluster/ceph/status while other nodes run it.</summary>
internal sealed class CephLocator(TimeProvider clock)
{
    private const int MaxNodesWithoutCephStorage = 8;
    private static readonly TimeSpan SearchInterval = TimeSpan.FromHours(6);
    private readonly ConditionalWeakTable<LiveCluster, Search> _lastSearch = [];

    /// <summary>Null when the cluster has no Ceph.</summary>
    /// <exception cref="ProxmoxException">No node reported a status, and one that may run Ceph could not be read.</exception>
    public async Task<LocatedCeph?> FindAsync(
        LiveCluster cluster,
        ProxmoxClient client,
        CancellationToken cancellationToken
    )
    {
        var view = cluster.Current.View;
        var online = view.Nodes.Where(n => n.Status is NodeStatus.Online).Select(n => n.Name).ToList();
        if (await client.GetCephStatusAsync(cancellationToken) is { } status)
        {
            // Monitors are named after their nodes.
            return new(status, online.Find(node => status.QuorumNames?.Contains(node) is true));
        }

        _lastSearch.TryGetValue(cluster, out var last);
        var isExpected = last?.Node is not null || view.Storages.Any(s => !s.Missing && s.Type is "rbd" or "cephfs");
        if (!isExpected && last is not null && last.Age.IsWithin(SearchInterval))
        {
            return null;
        }

        ProxmoxException? failure = null;
        foreach (
            var node in online
                .OrderBy(n => n != last?.Node)
                .Take(isExpected ? online.Count : MaxNodesWithoutCephStorage)
        )
        {
            try
            {
                if (await client.GetNodeCephStatusAsync(node, cancellationToken) is { } nodeStatus)
                {
                    _lastSearch.AddOrUpdate(cluster, new(node, Freshness.FromNow(clock)));
                    return new(nodeStatus, node);
                }
            }
            catch (ProxmoxException error)
            {
                failure = error;
            }
        }

        if (failure is not null && isExpected)
        {
            throw failure;
        }

        _lastSearch.AddOrUpdate(cluster, new(null, Freshness.FromNow(clock)));
        return null;
    }

    private sealed record Search(string? Node, Freshness Age);
}
