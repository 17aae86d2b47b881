using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;
using Jarvis.Safety;

namespace Jarvis.Integrations.Clusters;

/// <summary>Looks up the cluster, node or guest for tool arguments that the safety gate has resolved.</summary>
internal sealed class TargetResolver(LiveClusters clusters, LiveStateReader facts, ClusterReaders readers)
{
    private static readonly TimeSpan MaxAge = TimeSpan.FromSeconds(5);

    /// <summary>Returns the specified cluster, or all clusters if the key is null.</summary>
    public IReadOnlyList<LiveCluster> GetClusters(ClusterKey? key)
    {
        if (key is not { } clusterKey)
        {
            return clusters.All;
        }

        if (clusters.Find(clusterKey.Value) is { } match)
        {
            return [match];
        }

        throw new InvalidOperationException(
            $"There is no cluster {clusterKey}. Available: {string.Join(", ", clusters.All.Select(c => c.Key))}."
        );
    }

    /// <summary>Explains why a cluster's data is missing or stale. Returns null if it is current.</summary>
    public static UnreadSource? GetReadProblem(LiveCluster cluster) =>
        cluster.Current.View.Header switch
        {
            { ObservedAt: null, ErrorDescription: var error } => new(
                cluster.Key,
                error ?? "The cluster has not been polled yet."
            ),
            { UnreachableSince: { } since, ObservedAt: { } observedAt } => new(
                cluster.Key,
                $"The cluster has been unreachable since {Timestamps.FormatExact(since)}. The data shown is from {Timestamps.FormatExact(observedAt)}."
            ),
            _ => null,
        };

    /// <summary>Creates the error of a call that could read none of its sources.</summary>
    public ReadFailedException CreateReadFailure(IEnumerable<UnreadSource> unread)
    {
        var views = clusters.All.Select(cluster => cluster.Current.View).ToList();
        return new(string.Join(' ', unread.Select(u => $"{ClusterNames.DescribeSource(views, u.Source)}: {u.Reason}")));
    }

    /// <summary>Returns the guest that the safety gate resolved.</summary>
    public GuestHandle GetGuest(GuestRef guest, ClusterKey? key)
    {
        var cluster = GetClusters(key) is [var match]
            ? match
            : throw new InvalidOperationException("Several clusters are configured. Specify the cluster.");
        var guestView = cluster.Current.Guest(guest.Id.Value) is { Missing: false } existing
            ? existing
            : throw new InvalidOperationException($"{cluster.Key} has no guest {guest.Id}.");
        return CreateHandle(cluster, guestView);
    }

    /// <summary>Like <see cref="GetGuest"/>, for a read from the guest's node. Proxmox takes seconds to find a node offline.</summary>
    /// <exception cref="ReadFailedException">The node is offline.</exception>
    public GuestHandle GetReachableGuest(GuestRef guest, ClusterKey? key)
    {
        var handle = GetGuest(guest, key);
        return handle.Cluster.Current.Node(handle.Guest.Node) is { Status: NodeStatus.Offline }
            ? throw new ReadFailedException($"Node {handle.Guest.Node} is offline, so its guests cannot be read.")
            : handle;
    }

    /// <summary>Reads the guest's current status from its node.</summary>
    /// <exception cref="WrongStateException">The guest is locked by another operation.</exception>
    public static async Task<LiveGuestStatus> RequireUnlockedAsync(
        GuestHandle handle,
        CancellationToken cancellationToken
    )
    {
        var status = await handle.Client.GetGuestStatusNowAsync(
            handle.Guest.Node,
            handle.Type,
            handle.Vmid,
            cancellationToken
        );
        return status.Lock is { } lockName
            ? throw new WrongStateException($"{handle.DisplayName} is locked ({lockName}) by another operation.")
            {
                Cause = GuestLock.GetCause(lockName),
            }
            : status;
    }

    /// <summary>Returns the single cluster that the safety gate resolved.</summary>
    public (LiveCluster Cluster, ProxmoxClient Client) GetCluster(ClusterKey? key) =>
        GetClusters(key) is [var match]
            ? (match, facts.GetClient(match))
            : throw new InvalidOperationException("Several clusters are configured. Specify the cluster.");

    public ProxmoxClient GetClient(LiveCluster cluster) => facts.GetClient(cluster);

    public string GetTokenId(LiveCluster cluster) => readers.GetTokenId(cluster);

    public GuestHandle CreateHandle(LiveCluster cluster, GuestView guest) =>
        new(cluster, guest, GetClient(cluster)) { Pin = facts.CreatePin(cluster, guest.Vmid) };

    /// <summary>Finds a node by name, together with its cluster.</summary>
    public (LiveCluster Cluster, NodeView Node) GetNode(NodeName node, ClusterKey? key)
    {
        var matching = GetClusters(key).Where(c => c.Current.Node(node.Value) is not null).ToList();
        return matching switch
        {
            [var match] => (match, match.Current.Node(node.Value)!),
            [] => throw new InvalidOperationException(
                $"There is no node {node}. Available: "
                    + string.Join(", ", GetClusters(key).SelectMany(c => c.Current.View.Nodes).Select(n => n.Name))
                    + $".{DescribeUnreadClusters(key)}"
            ),
            _ => throw new InvalidOperationException(
                $"Several clusters have a node {node}: {string.Join(", ", matching.Select(c => c.Key))}. Specify the cluster."
            ),
        };
    }

    // The node may exist in a cluster that has never been read.
    private string DescribeUnreadClusters(ClusterKey? key) =>
        string.Concat(
            GetClusters(key)
                .Where(c => c.Current.View.Header.ObservedAt is null)
                .Select(c => $" {c.Key} has not been polled yet.")
        );

    /// <summary>Queries Proxmox for a tool, in the scope of the tool's caller.</summary>
    /// <exception cref="ReadFailedException">The query failed.</exception>
    public async Task<T> QueryAsync<T>(
        LiveCluster cluster,
        Func<ProxmoxClient, Task<T>> query,
        CancellationToken cancellationToken
    )
        where T : class
    {
        var result = await readers.For(cluster, CallerScope.Current).ReadAsync(MaxAge, query, cancellationToken);
        return result.Value
            ?? throw new ReadFailedException(result.Error!.Detail).WithFixCommands(result.Error.FixCommands);
    }
}
