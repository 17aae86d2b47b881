using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Core;

namespace Jarvis.Maintenance.Watchers;

/// <summary>Raises one alert for the watchers that have not checked in for longer than a restart may take.</summary>
[AlertKind(Kind, "has a watcher that has gone silent", Cleared = "No watcher is silent any more.")]
internal sealed class SilentWatcherMonitor(
    WatcherStore store,
    WatcherPresence presence,
    LiveClusters clusters,
    TimeProvider time,
    AlertWorkerServices services
) : SelfAlertWorker(clusters, services, "watchers")
{
    public const string Kind = "watcher-silent";

    private readonly DateTimeOffset _startedAt = time.GetUtcNow();

    protected override TimeSpan Period => TimeSpan.FromSeconds(15);

    protected override bool IsConfigured => store.List().Count > 0;

    public override Task StartAsync(CancellationToken cancellationToken)
    {
        store.Changed += Wake;
        return base.StartAsync(cancellationToken);
    }

    protected override async Task TickAsync(CancellationToken cancellationToken)
    {
        foreach (var watcher in store.List())
        {
            var silentSince = GetSilentSince(watcher);
            if (silentSince != watcher.SilentSince)
            {
                store.SetSilentSince(watcher.Id, silentSince);
            }
        }

        await UpdateAlertsAsync(cancellationToken);
    }

    protected override IReadOnlyList<AlertCondition>? Evaluate(LiveCluster primary)
    {
        var silent = store.List().Where(watcher => watcher.SilentSince is not null).ToList();
        return silent.Count > 0 ? [CreateCondition(primary, silent)] : [];
    }

    private DateTimeOffset? GetSilentSince(PairedWatcher watcher)
    {
        var contact = presence.Find(watcher.Id);
        if (contact is null && watcher.SilentSince is not null)
        {
            return watcher.SilentSince;
        }

        var lastSeenAt = contact?.At ?? (watcher.PairedAt > _startedAt ? watcher.PairedAt : _startedAt);
        return time.GetUtcNow() - lastSeenAt > WatchProtocol.RestartAllowance ? lastSeenAt : null;
    }

    private static AlertCondition CreateCondition(LiveCluster cluster, List<PairedWatcher> silent)
    {
        var names = string.Join(", ", silent.Select(watcher => watcher.Name));
        var summary =
            silent.Count == 1 ? $"The watcher {names} has gone silent." : $"The watchers {names} have gone silent.";
        var evidence = silent.ConvertAll(watcher => new Evidence(
            "silent watcher",
            $"{watcher.Name}, since {Timestamps.Format(watcher.SilentSince)}"
        ));
        return CreateWarning(Kind, cluster, summary, evidence) with
        {
            CauseKeys = silent.ConvertAll(watcher => watcher.Name),
        };
    }
}
