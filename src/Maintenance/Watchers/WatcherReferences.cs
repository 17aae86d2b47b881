using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;

namespace Jarvis.Maintenance.Watchers;

/// <summary>The clusters that watchers poll. A watcher's copy of the settings leaves out those that were removed.</summary>
internal sealed class WatcherReferences(WatcherStore store, LiveClusters clusters) : IReferenceSource
{
    public Task<IEnumerable<Reference>> ListAsync(CancellationToken cancellationToken) =>
        Task.FromResult(
            from watcher in store.List()
            from cluster in ReferenceTarget.From(ReferenceKind.Cluster, watcher.TokenIds.Keys)
            where clusters.Find(cluster.Id) is not null
            select new Reference(cluster, $"Watcher {watcher.Name}", "It will stop watching this cluster.")
        );
}
