using System.Collections.Immutable;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Microsoft.Extensions.Options;

namespace Jarvis.Monitoring.Problems;

/// <summary>Collects the inputs of <see cref="ResourceGauges"/> from memory. Makes no call to Proxmox or the database.</summary>
internal sealed partial class ResourceGaugeSource(
    LiveClusters clusters,
    AlertStore alerts,
    FirstCheckTracker checkTracker,
    IOptions<MetricsOptions> options,
    ILogger<ResourceGaugeSource> logger
) : IGaugeSource
{
    private ImmutableHashSet<string> _warnedClusters = [];

    public IEnumerable<GaugeFamily> Collect()
    {
        var max = options.Value.MaxResources;
        var gauges = new ResourceGauges(
            [.. clusters.All.Where(cluster => !cluster.Entry.Paused).Select(GetInputs)],
            max
        );
        foreach (var cluster in gauges.TruncatedClusters)
        {
            if (max > 0 && ImmutableInterlocked.Update(ref _warnedClusters, known => known.Add(cluster)))
            {
                LogLimitReached(cluster, max);
            }
        }

        return gauges.GetFamilies();
    }

    private ClusterGaugeInputs GetInputs(LiveCluster cluster)
    {
        // Read before the alerts, so that "complete" is never combined with the alerts of an earlier moment.
        var alertsAreComplete = checkTracker.HaveFinished(cluster) && alerts.Error is null;
        return new(
            cluster.Current.View,
            [.. alerts.Active.Where(alert => alert.Cluster == cluster.Key)],
            alertsAreComplete
        );
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Cluster {Cluster} has more than {Max} nodes, guests, storages or alerts. "
            + "/metrics omits the rest; raise Metrics:MaxResources to include them."
    )]
    private partial void LogLimitReached(string cluster, int max);
}
