using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Notifications;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;

namespace Jarvis.Monitoring.Problems;

/// <summary>Collects the inputs of <see cref="HealthEvaluator"/> from memory. Makes no call to Proxmox or the database.</summary>
internal sealed class HealthSource(
    LiveClusters clusters,
    AlertStore alerts,
    IncidentStore incidents,
    UncheckedItems uncheckedItems,
    FirstCheckTracker checkTracker,
    ExpectedStorageStates expectedStates,
    SimulatedSources demo,
    WorkerSupervisor workers,
    EventLog events,
    AppDb db,
    TimeProvider time
)
{
    public HealthDetails GetHealth(LiveCluster cluster) => HealthEvaluator.Evaluate(GetInputs(cluster));

    /// <summary>Returns the problems that <see cref="GetHealth"/> counts.</summary>
    public List<Problem> GetProblems(LiveCluster cluster) => HealthEvaluator.FindProblems(GetInputs(cluster));

    /// <summary>Returns every problem once, although one outside the clusters is listed with each of them.</summary>
    public List<Problem> GetAllProblems() =>
        ProblemFactory.Sort(
            clusters
                .All.SelectMany(GetProblems)
                .Concat(
                    GroupOutsideClusters(
                        ProblemLinker.ByOwner(alerts.Active).Where(owner => clusters.Find(owner.Key) is null)
                    )
                )
                .DistinctBy(problem => problem.Id)
        );

    /// <summary>Whether the alert of a backup server or UPS is listed with a cluster. The demo and real systems stay apart if both exist.</summary>
    public bool IsShownWith(Alert alert, LiveCluster cluster)
    {
        var subject = new NewEvent
        {
            Type = "alert.raised",
            Severity = Severity.Warning,
            Source = Source.Monitor,
            Summary = alert.Summary,
            Cluster = alert.Cluster,
            Target = alert.Target,
        };
        var isSimulated = demo.IsSimulated(subject);
        return cluster.Entry.IsDemo == isSimulated || clusters.All.All(other => other.Entry.IsDemo != isSimulated);
    }

    private HealthInputs GetInputs(LiveCluster cluster)
    {
        // Read before the alerts, so that "finished" is never combined with the alerts of an earlier moment.
        var firstChecksFinished = checkTracker.HaveFinished(cluster);
        var byOwner = ProblemLinker.ByOwner(alerts.Active);
        return new(cluster.Current)
        {
            Now = time.GetUtcNow(),
            IsPaused = cluster.Entry.Paused,
            FirstChecksFinished = firstChecksFinished,
            IsStoreUnavailable =
                alerts.Error is not null
                || incidents.Error is not null
                || !events.Health.Available
                || db.WriteError is not null,
            Alerts = [.. byOwner[cluster.Key]],
            Incidents = [.. incidents.Open.Where(incident => incident.Cluster == cluster.Key)],
            DeviceProblems = GroupOutsideClusters(
                Alert.DeviceClusters.Select(owner =>
                    byOwner[owner].Where(alert => alert.Cluster != owner || IsShownWith(alert, cluster))
                )
            ),
            OpenShutdown = cluster.PlannedDowntime.OpenShutdown,
            FailingJobs = workers.FailingJobs,
            Unchecked = uncheckedItems.List(cluster),
            IsExpected = (kind, target) => expectedStates.Explains(cluster, kind, target),
        };
    }

    private List<Problem> GroupOutsideClusters(IEnumerable<IEnumerable<Alert>> alertsByOwner) =>
        [
            .. alertsByOwner
                .SelectMany(members =>
                    new ProblemLinker(
                        [.. members],
                        [.. incidents.Open.Where(incident => members.Any(alert => incident.Alerts.Contains(alert.Id)))]
                    ).Problems
                )
                .Select(parts => ProblemFactory.Create(parts, null, time.GetUtcNow())),
        ];
}
