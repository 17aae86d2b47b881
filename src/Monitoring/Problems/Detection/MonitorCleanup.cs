using Jarvis.Integrations.Clusters;
using Microsoft.Extensions.Options;

namespace Jarvis.Monitoring.Problems;

/// <summary>Closes the alerts and recommendations of clusters that were removed while the server was down, and applies retention.</summary>
/// <remarks>A watcher has no recommendations.</remarks>
internal sealed class MonitorCleanup(
    LiveClusters clusters,
    AlertStore alerts,
    IncidentStore incidents,
    LastKnownStateStore lastKnownStates,
    ClusterStateHistory stateHistory,
    IOptions<MonitoringOptions> options,
    TimeProvider time,
    RecommendationCleanup? recommendations = null
)
{
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        // An empty list may mean that the clusters have not been loaded yet.
        if (clusters.All.Count > 0)
        {
            var clusterAlerts = alerts.Active.Where(a => !Alert.IsDeviceCluster(a.Cluster));
            foreach (var alert in clusterAlerts.Where(a => clusters.Find(a.Cluster) is null).ToList())
            {
                await alerts.CloseAsync(alert, CloseReasons.Unmonitored, cancellationToken);
            }

            if (recommendations is not null)
            {
                await recommendations.CloseAsync(
                    recommendation => clusters.Find(recommendation.Cluster) is null,
                    cancellationToken
                );
            }

            await lastKnownStates.DeleteOtherClustersAsync([.. clusters.All.Select(c => c.Key)], cancellationToken);
        }

        await alerts.Entries.ApplyRetentionAsync(time.GetUtcNow(), cancellationToken);
        await incidents.Entries.ApplyRetentionAsync(time.GetUtcNow(), cancellationToken);
        if (recommendations is not null)
        {
            await recommendations.ApplyRetentionAsync(time.GetUtcNow(), cancellationToken);
        }

        await stateHistory.DeleteOlderThanAsync(
            time.GetUtcNow().AddDays(-options.Value.SnapshotDays),
            cancellationToken
        );
    }
}
