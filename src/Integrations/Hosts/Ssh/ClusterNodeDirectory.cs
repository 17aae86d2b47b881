using Jarvis.Integrations.Clusters;

namespace Jarvis.Integrations.Hosts;

/// <summary>Lists the nodes of the monitored clusters for the SSH feature.</summary>
internal sealed class ClusterNodeDirectory(LiveClusters clusters) : INodeDirectory
{
    public IReadOnlyList<(string Key, string Name)> GetClusters() =>
        [.. clusters.All.Select(cluster => (cluster.Key, cluster.Entry.Name))];

    public string? FindAddress(string cluster, string node) => clusters.Find(cluster)?.NodeAddresses.Find(node);

    public IReadOnlyList<(string Cluster, string Node)> GetAll() =>
        [
            .. from cluster in clusters.All
            from node in cluster.Current.View.Nodes
            where !node.Missing
            select (cluster.Key, node.Name),
        ];
}
