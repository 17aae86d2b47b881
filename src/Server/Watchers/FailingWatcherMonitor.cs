using Jarvis.Server.Clusters.State;
using Jarvis.Server.Monitoring.Alerts;
using Jarvis.Server.Monitoring.Detection;
using Jarvis.Server.Platform.Workers;

namespace Jarvis.Server.Watchers;

/// <summary>Raises one alert for the watchers that check in, but report that they cannot send.</summary>
[AlertKind(Kind, "has a watcher that cannot send alerts", Cleared = "No watcher reports a fault any more.")]
internal sealed class FailingWatcherMonitor(
    WatcherStore store,
    WatcherPresence presence,
    LiveClusters clusters,
    AlertStore alerts,
    AlertReconciler reconciler,
    TimeProvider time,
    WorkerSupervisor supervisor
) : PeriodicWorker(supervisor, "watcher faults")
{
    public const string Kind = "watcher-failing";

    /// <summary>Leaves time for the first retries of a message, and for a starting watcher to open its databases.</summary>
    private static readonly TimeSpan MinDuration = TimeSpan.FromMinutes(1);

    private static readonly IReadOnlySet<string> Kinds = AlertCatalog.GetDeclaredKinds(typeof(FailingWatcherMonitor));

    protected override TimeSpan Period => TimeSpan.FromSeconds(15);

    protected override bool IsIdle => store.List().Count == 0 && alerts.Error is null && !IsRaised;

    private bool IsRaised => alerts.Active.Any(alert => alert.Kind == Kind);

    public override Task StartAsync(CancellationToken cancellationToken)
    {
        store.Changed += Wake;
        return base.StartAsync(cancellationToken);
    }

    protected override async Task TickAsync(CancellationToken cancellationToken)
    {
        if (!await alerts.Entries.TryCatchUpAsync(cancellationToken))
        {
            return;
        }

        // After a start of Jarvis, a watcher is unknown until it checks in or counts as silent.
        var watchers = store.List();
        var isRaised = IsRaised;
        if (isRaised && watchers.Any(watcher => watcher.SilentSince is null && presence.Find(watcher.Id) is null))
        {
            return;
        }

        List<(string Name, string Fault)> failing = [];
        foreach (var watcher in watchers)
        {
            var contact = presence.Find(watcher.Id);
            if (
                contact?.CheckIn.Fault is { } fault
                && (isRaised || time.GetUtcNow() - contact.FaultSince >= MinDuration)
            )
            {
                failing.Add((watcher.Name, fault));
            }
        }

        var selected = SilentWatcherMonitor.SelectCluster(clusters);
        foreach (var cluster in clusters.All)
        {
            AlertCondition[] conditions =
                cluster == selected && failing.Count > 0 ? [CreateCondition(cluster, failing)] : [];
            if (conditions.Length > 0 || alerts.Active.Any(alert => alert.Kind == Kind && alert.Cluster == cluster.Key))
            {
                await reconciler.ReconcileAsync(cluster.Key, Kinds, conditions, cancellationToken);
            }
        }
    }

    private static AlertCondition CreateCondition(LiveCluster cluster, List<(string Name, string Fault)> failing)
    {
        var names = string.Join(", ", failing.Select(watcher => watcher.Name));
        var summary = $"The {(failing.Count == 1 ? "watcher" : "watchers")} {names} cannot send alerts.";
        var evidence = failing.ConvertAll(watcher => new Evidence(
            "watcher",
            $"“{watcher.Name}”: {WatcherFault.Describe(watcher.Fault)}"
        ));
        return new(Kind, ResourceRef.Cluster, null, cluster.Entry.Name, AlertSeverity.Warning, summary, evidence)
        {
            Causes = failing.ConvertAll(watcher => $"“{watcher.Name}”"),
        };
    }
}
