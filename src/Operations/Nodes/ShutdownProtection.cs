using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Planning;
using Jarvis.Safety;

namespace Jarvis.Operations.Nodes;

/// <summary>A protected node or guest that a shutdown or reboot affects.</summary>
/// <param name="Id">The entry for <c>include_protected</c>, such as <c>guest/100</c>.</param>
/// <param name="Node">The node itself, or the guest's node.</param>
/// <param name="Reason">A sentence that names the target.</param>
/// <param name="IsRunning">False for a stopped guest, which does not have to be included now.</param>
public sealed record ProtectedResource(string Id, string Node, string Reason, bool IsRunning)
{
    internal Target ToTarget(string cluster) =>
        ResourceRef.Parse(Id).Vmid is { } vmid
            ? new(cluster, Kind.Guest, PlanText.FormatNumber(vmid))
            : new(cluster, Kind.Node, Node);
}

/// <summary>Lists the protected targets on nodes. The gate decides whether they may be included.</summary>
internal sealed class ShutdownProtection(IProtectionReader protections)
{
    public async Task<List<ProtectedResource>> ListAsync(
        LiveCluster cluster,
        IReadOnlyList<string> nodes,
        CancellationToken cancellationToken
    )
    {
        List<ProtectedResource> found = [];
        foreach (var node in nodes)
        {
            if (await protections.FindForNodeAsync(cluster.Key, node, cancellationToken) is { } reason)
            {
                found.Add(new(ResourceRef.Node(node), node, reason, IsRunning: true));
            }
        }

        foreach (
            var guest in cluster.Current.View.Guests.Where(g => !g.Missing && !g.Template && nodes.Contains(g.Node))
        )
        {
            if (protections.FindForGuest(cluster.Key, guest.Vmid) is { } reason)
            {
                found.Add(new(guest.Ref, guest.Node, reason, guest.MayBeRunning()));
            }
        }

        return found;
    }

    public async Task<List<ProtectedResource>> ListNotIncludedAsync(
        LiveCluster cluster,
        IReadOnlyList<string> nodes,
        IReadOnlyList<string> included,
        CancellationToken cancellationToken
    ) => (await ListAsync(cluster, nodes, cancellationToken)).FindAll(target => !included.Contains(target.Id));
}
