using Jarvis.Server.Cluster;

namespace Jarvis.Server.Monitoring;

/// <summary>Collects the inputs of <see cref="HealthEvaluator"/> from memory. Makes no call to Proxmox or the database.</summary>
internal sealed class HealthSource(
    AlertBook alerts,
    IncidentBook incidents,
    UncheckedItems uncheckedItems,
    FirstChecks firstChecks
) : IHealthSource
{
    public HealthDetails GetHealth(LiveCluster cluster)
    {
        // Read before the alerts, so that "finished" is never combined with the alerts of an earlier moment.
        var firstChecksFinished = firstChecks.HaveFinished(cluster);
        return HealthEvaluator.Evaluate(
            new HealthInputs(cluster.Current)
            {
                IsPaused = cluster.Entry.Paused,
                FirstChecksFinished = firstChecksFinished,
                IsStoreUnavailable = alerts.Trouble is not null || incidents.Trouble is not null,
                Alerts = [.. alerts.Active.Where(alert => alert.Cluster == cluster.Key)],
                Incidents = [.. incidents.Open.Where(incident => incident.Cluster == cluster.Key)],
                Unchecked = uncheckedItems.List(cluster),
            }
        );
    }
}
