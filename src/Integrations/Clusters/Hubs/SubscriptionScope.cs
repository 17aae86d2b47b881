using System.Globalization;

namespace Jarvis.Integrations.Clusters;

internal enum SubscriptionScopeKind
{
    Cluster,
    Node,
    Guest,
}

/// <summary>What a client is subscribed to: everything, one cluster, or one node or guest of a cluster.</summary>
internal sealed record SubscriptionScope(string? Cluster, SubscriptionScopeKind Kind, string Name)
{
    private readonly int _vmid =
        Kind is SubscriptionScopeKind.Guest ? int.Parse(Name, CultureInfo.InvariantCulture) : 0;

    /// <summary>Parses <c>cluster</c>, <c>node/NAME</c> or <c>guest/VMID</c>. Returns null for anything else.</summary>
    public static SubscriptionScope? Parse(string? cluster, string scope) =>
        scope.Split('/') switch
        {
            ["cluster"] => new(cluster, SubscriptionScopeKind.Cluster, ""),
            ["node", { Length: > 0 and <= 64 } name] when cluster is not null => new(
                cluster,
                SubscriptionScopeKind.Node,
                name
            ),
            ["guest", var id]
                when cluster is not null && int.TryParse(id, NumberStyles.None, CultureInfo.InvariantCulture, out _) =>
                new(cluster, SubscriptionScopeKind.Guest, id),
            _ => null,
        };

    public bool Includes(string cluster) => Cluster is null || Cluster == cluster;

    public ClusterView Filter(ClusterView view) =>
        Kind switch
        {
            SubscriptionScopeKind.Cluster => view,
            SubscriptionScopeKind.Node => view with
            {
                Nodes = [.. view.Nodes.Where(n => n.Name == Name)],
                Guests = [.. view.Guests.Where(g => g.Node == Name)],
                Storages = [.. view.Storages.Where(s => s.Shared || s.Node == Name)],
                Tasks = [.. view.Tasks.Where(t => t.Node == Name)],
            },
            _ => view with
            {
                Nodes = [],
                Guests = [.. view.Guests.Where(g => g.Vmid == _vmid)],
                Storages = [],
                Tasks = [.. view.Tasks.Where(t => t.Target == Name)],
            },
        };

    /// <summary>Filters a change to this scope. A guest that leaves the node is reported as removed.</summary>
    public ClusterDelta Filter(ClusterChange change) =>
        Kind switch
        {
            SubscriptionScopeKind.Cluster => change.Delta,
            SubscriptionScopeKind.Node => FilterForNode(change),
            _ => change.Delta with
            {
                Nodes = null,
                Guests = change.Delta.Guests?.Where(g => g.Vmid == _vmid).ToArray(),
                GuestNumbers = change.Delta.GuestNumbers?.Filter(v => v == _vmid),
                Storages = null,
                Tasks = change.Delta.Tasks?.Where(t => t.Target == Name).ToArray(),
                RemovedNodes = null,
                RemovedStorages = null,
            },
        };

    private ClusterDelta FilterForNode(ClusterChange change)
    {
        var delta = change.Delta;
        var movedAway = delta
            .Guests?.Where(g => g.Node != Name && change.Before.Guest(g.Vmid)?.Node == Name)
            .Select(g => g.Vmid)
            ?? [];
        return delta with
        {
            Nodes = delta.Nodes?.Where(n => n.Name == Name).ToArray(),
            Guests = delta.Guests?.Where(g => g.Node == Name).ToArray(),
            GuestNumbers = delta.GuestNumbers?.Filter(v => change.After.Guest(v)?.Node == Name),
            Storages = delta.Storages?.Where(s => s.Shared || s.Node == Name).ToArray(),
            Tasks = delta.Tasks?.Where(t => t.Node == Name).ToArray(),
            RemovedGuests = [.. delta.RemovedGuests ?? [], .. movedAway],
        };
    }
}
