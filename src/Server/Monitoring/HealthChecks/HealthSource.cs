using Jarvis.Server.Clusters.Queries.Checks;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Monitoring.Alerts;
using Jarvis.Server.Monitoring.Detection;
using Jarvis.Server.Monitoring.Incidents;
using Jarvis.Server.Platform.Workers;

namespace Jarvis.Server.Monitoring.HealthChecks;

/// <summary>Collects the inputs of <see cref="HealthEvaluator"/> from memory. Makes no call to Proxmox or the database.</summary>
internal sealed class HealthSource(
    AlertStore alerts,
    IncidentStore incidents,
    UncheckedItems uncheckedItems,
    FirstCheckTracker checkTracker,
    WorkerSupervisor workers
) : IHealthSource
{
    public HealthDetails GetHealth(LiveCluster cluster)
    {
        // Read before the alerts, so that "finished" is never combined with the alerts of an earlier moment.
        var firstChecksFinished = checkTracker.HaveFinished(cluster);
        return HealthEvaluator.Evaluate(
            new HealthInputs(cluster.Current)
            {
                IsPaused = cluster.Entry.Paused,
                FirstChecksFinished = firstChecksFinished,
                IsStoreUnavailable = alerts.Error is not null || incidents.Error is not null,
                Alerts = [.. alerts.Active.Where(alert => alert.Cluster == cluster.Key)],
                Incidents = [.. incidents.Open.Where(incident => incident.Cluster == cluster.Key)],
                FailingJobs = workers.FailingJobs,
                Unchecked = uncheckedItems.List(cluster),
            }
        );
    }
}
