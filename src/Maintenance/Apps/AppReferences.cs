using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;

namespace Jarvis.Maintenance.Apps;

/// <summary>The pool that app discovery is limited to.</summary>
internal sealed class AppReferences(AppDiscoveryStore store, LiveClusters clusters)
    : IReferenceSource<AppDiscoveryRequest>
{
    public async Task<IEnumerable<Reference>> ListAsync(CancellationToken cancellationToken)
    {
        await store.LoadAsync(cancellationToken);
        return from cluster in clusters.All
            from pool in ReferenceTarget.From(ReferenceKind.Pool, [store.Get(cluster.Key).Selector?.Pool], cluster.Key)
            select new Reference(pool, "App discovery", "It will find no apps.");
    }

    public IEnumerable<ReferenceTarget> Read(AppDiscoveryRequest request) =>
        ReferenceTarget.From(ReferenceKind.Pool, [request.Selector?.Pool], request.Cluster);
}
