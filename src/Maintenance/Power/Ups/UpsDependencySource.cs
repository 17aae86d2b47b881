using Jarvis.Integrations.Clusters;

namespace Jarvis.Maintenance.Power;

/// <summary>Adds the UPSes of the nodes to the dependency map.</summary>
internal sealed class UpsDependencySource(IUpsStatusSource source) : IDependencySource
{
    public Task<FeatureDependencies> ListAsync(LiveCluster cluster, CancellationToken cancellationToken)
    {
        var dependencies =
            from ups in source.All
            from node in cluster.Unfiltered.View.Nodes
            where ups.Powers(cluster.Key, node.Name)
            select new Dependency(MapResource.Node(node.Name), new(MapResourceType.Ups, ups.Key, ups.Name));
        return Task.FromResult(new FeatureDependencies([.. dependencies]));
    }
}
