using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;

namespace Jarvis.Maintenance.Watchers;

/// <summary>Raises one alert for the watchers that check in, but report that they cannot send.</summary>
[AlertKind(Kind, "has a watcher that cannot send alerts", Cleared = "No watcher reports a fault any more.")]
internal sealed class FailingWatcherMonitor(
    WatcherStore store,
    WatcherPresence presence,
    LiveClusters clusters,
    TimeProvider time,
    AlertWorkerServices services
) : SelfAlertWorker(clusters, services, "watcher faults")
{
    public const string Kind = "watcher-failing";

    /// <summary>Leaves time for the first retries of a message, and for a starting watcher to open its databases.</summary>
    [Limit("Time for which a watcher must be unable to send to raise an alert")]
    private static readonly TimeSpan MinDuration = TimeSpan.FromMinutes(1);

    protected override TimeSpan Period => TimeSpan.FromSeconds(15);

    protected override bool IsConfigured => store.List().Count > 0;

    public override Task StartAsync(CancellationToken cancellationToken)
    {
        store.Changed += Wake;
        return base.StartAsync(cancellationToken);
    }

    protected override IReadOnlyList<AlertCondition>? Evaluate(LiveCluster primary)
    {
        // After a start of Jarvis, a watcher is unknown until it checks in or counts as silent.
        var watchers = store.List();
        var isRaised = HasAlerts;
        if (isRaised && watchers.Any(watcher => watcher.SilentSince is null && presence.Find(watcher.Id) is null))
        {
            return null;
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

        return failing.Count > 0 ? [CreateCondition(primary, failing)] : [];
    }

    private static AlertCondition CreateCondition(LiveCluster cluster, List<(string Name, string Fault)> failing)
    {
        var names = string.Join(", ", failing.Select(watcher => watcher.Name));
        var summary = $"The {(failing.Count == 1 ? "watcher" : "watchers")} {names} cannot send alerts.";
        var evidence = failing.ConvertAll(watcher => new Evidence(
            "watcher",
            $"“{watcher.Name}”: {WatcherFault.Describe(watcher.Fault)}"
        ));
        return CreateWarning(Kind, cluster, summary, evidence) with
        {
            CauseKeys = failing.ConvertAll(watcher => watcher.Name),
        };
    }
}
