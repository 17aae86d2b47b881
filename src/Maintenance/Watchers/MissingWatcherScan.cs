using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Notifications;
using Jarvis.Monitoring.Problems;

namespace Jarvis.Maintenance.Watchers;

/// <summary>Recommends a watcher if neither a watcher nor a dead-man's switch would notice that Jarvis is down.</summary>
internal sealed class MissingWatcherScan(WatcherStore store, Heartbeat heartbeat, LiveClusters clusters)
    : IHealthScanStep
{
    public const string Kind = "no-watcher";

    public Task RunAsync(HealthScan scan, CancellationToken cancellationToken)
    {
        bool isWatched;
        try
        {
            isWatched = heartbeat.IsSet || store.List().Count > 0;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // The monitor of the watchers reports the error. An earlier recommendation stays as it is.
            return Task.CompletedTask;
        }

        scan.Checked.Add((Kind, ResourceRef.Cluster));
        if (!isWatched && !scan.Cluster.Entry.IsDemo && scan.Cluster == clusters.Primary)
        {
            scan.AddRecommendation(
                Kind,
                ResourceRef.Cluster,
                "Nothing would notify you if Jarvis itself failed.",
                [new("watchers", "none"), new("heartbeat", "not set up")]
            );
        }

        return Task.CompletedTask;
    }
}
