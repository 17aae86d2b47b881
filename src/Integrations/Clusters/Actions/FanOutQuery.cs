using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Integrations.Clusters;

/// <summary>A node to query, for itself or on behalf of its cluster or a guest.</summary>
internal sealed record FanOutTarget(LiveCluster Cluster, string Node)
{
    public string Key => Cluster.Key;

    public GuestView? Guest { get; init; }
}

/// <summary>
/// Runs a query on many nodes or clusters. A source that fails is reported and does not hide the results of the others.
/// </summary>
internal sealed class FanOutQuery(TargetResolver resolver)
{
    /// <summary>The number of rows that fits into one tool result for a model.</summary>
    public const int MaxRows = 200;

    /// <summary>Queries one node, or all nodes, and returns the most urgent rows first.</summary>
    public Task<Rows<T>> QueryNodesAsync<T>(
        NodeName? node,
        ClusterKey? cluster,
        Func<ProxmoxClient, FanOutTarget, Task<IReadOnlyList<T>>> query,
        Func<T, int> sortKey,
        CancellationToken cancellationToken
    ) => QueryNodesAsync(node, cluster, query, sortKey, MaxRows, cancellationToken);

    /// <summary>Queries one node, or all nodes, with a custom row limit.</summary>
    public Task<Rows<T>> QueryNodesAsync<T>(
        NodeName? node,
        ClusterKey? cluster,
        Func<ProxmoxClient, FanOutTarget, Task<IReadOnlyList<T>>> query,
        Func<T, int> sortKey,
        int maxRows,
        CancellationToken cancellationToken
    ) =>
        QueryAsync(
            GetTargets(node, cluster),
            query,
            sortKey,
            target => $"{target.Key}/{target.Node}",
            maxRows,
            ParallelReads.Max,
            cancellationToken
        );

    /// <summary>Queries each cluster once, through one of its nodes.</summary>
    public Task<Rows<T>> QueryClustersAsync<T>(
        ClusterKey? cluster,
        Func<ProxmoxClient, FanOutTarget, Task<IReadOnlyList<T>>> query,
        Func<T, int> sortKey,
        CancellationToken cancellationToken
    ) =>
        QueryAsync(
            [.. resolver.GetClusters(cluster).Select(c => new FanOutTarget(c, SelectNode(c)))],
            query,
            sortKey,
            target => target.Key,
            MaxRows,
            ParallelReads.Max,
            cancellationToken
        );

    /// <summary>Queries guests, nodes, or clusters whose node is empty, and returns all rows in the order of the targets.</summary>
    public Task<Rows<T>> QueryTargetsAsync<T>(
        IReadOnlyList<FanOutTarget> targets,
        int maxParallel,
        Func<ProxmoxClient, FanOutTarget, Task<IReadOnlyList<T>>> query,
        CancellationToken cancellationToken
    ) =>
        QueryAsync(
            targets,
            query,
            _ => 0,
            target => $"{target.Key}/{target.Guest?.DisplayName ?? target.Node}".TrimEnd('/'),
            int.MaxValue,
            maxParallel,
            cancellationToken
        );

    /// <summary>Queries a single node.</summary>
    public async Task<T> QueryNodeAsync<T>(
        NodeName node,
        ClusterKey? cluster,
        Func<ProxmoxClient, FanOutTarget, Task<T>> query,
        CancellationToken cancellationToken
    )
        where T : class
    {
        var target = GetTargets(node, cluster)[0];
        if (GetOfflineError(target) is { } reason)
        {
            throw new ReadFailedException(reason);
        }

        return await resolver.QueryAsync(target.Cluster, client => query(client, target), cancellationToken);
    }

    private IReadOnlyList<FanOutTarget> GetTargets(NodeName? node, ClusterKey? cluster)
    {
        if (node is { } nodeName)
        {
            return resolver.GetNode(nodeName, cluster) is var (liveCluster, view) ? [new(liveCluster, view.Name)] : [];
        }

        return
        [
            .. resolver
                .GetClusters(cluster)
                .SelectMany(c => c.Current.View.Nodes.Select(n => new FanOutTarget(c, n.Name))),
        ];
    }

    private async Task<Rows<T>> QueryAsync<T>(
        IReadOnlyList<FanOutTarget> targets,
        Func<ProxmoxClient, FanOutTarget, Task<IReadOnlyList<T>>> query,
        Func<T, int> sortKey,
        Func<FanOutTarget, string> getLabel,
        int maxRows,
        int maxParallel,
        CancellationToken cancellationToken
    )
    {
        var results = new Result<IReadOnlyList<T>, ReadFailedException>[targets.Count];
        await ParallelReads.ForEachAsync(
            Enumerable.Range(0, targets.Count),
            maxParallel,
            async (i, token) =>
            {
                var target = targets[i];
                try
                {
                    results[i] = GetOfflineError(target) is { } reason
                        ? new(error: new(reason))
                        : new(value: await resolver.QueryAsync(target.Cluster, client => query(client, target), token));
                }
                catch (ReadFailedException e)
                {
                    results[i] = e;
                }
            },
            cancellationToken
        );
        var unread = targets
            .Zip(results)
            .Where(a => a.Second.Failed)
            .Select(a => new UnreadSource(getLabel(a.First), a.Second.Error!.Message))
            .ToList();
        if (unread.Count == targets.Count)
        {
            var failure = unread switch
            {
                [] => new ReadFailedException("Nothing could be read: no nodes are known yet."),
                [var only] => new ReadFailedException(only.Reason),
                _ => resolver.CreateReadFailure(unread),
            };
            throw failure.WithFixCommands(results.SelectMany(result => result.Error!.GetFixCommands()));
        }

        var rows = results.SelectMany(result => result.Value ?? []).OrderBy(sortKey).ToList();
        return new([.. rows.Take(maxRows)], Math.Max(0, rows.Count - maxRows), unread);
    }

    /// <summary>Returns an error message if the node is offline, otherwise null.</summary>
    private static string? GetOfflineError(FanOutTarget target) =>
        target.Cluster.Current.Node(target.Node) is { Status: NodeStatus.Offline }
            ? $"Node {target.Node} is offline, so its data cannot be read."
            : null;

    /// <summary>Picks the node that answers for the cluster, preferring an online one.</summary>
    private static string SelectNode(LiveCluster cluster) =>
        cluster.Current.View.Nodes.OrderBy(n => n.Status is NodeStatus.Online ? 0 : 1).FirstOrDefault()?.Name ?? "";
}
