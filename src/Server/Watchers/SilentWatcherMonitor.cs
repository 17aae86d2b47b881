using Jarvis.Server.Clusters.State;
using Jarvis.Server.Monitoring.Alerts;
using Jarvis.Server.Monitoring.Detection;
using Jarvis.Server.Platform.Formatting;

namespace Jarvis.Server.Watchers;

/// <summary>Raises one alert for the watchers that have not checked in for longer than a restart may take.</summary>
[AlertKind(Kind, "has a watcher that has gone silent", Cleared = "No watcher is silent any more.")]
internal sealed class SilentWatcherMonitor(
    WatcherStore store,
    WatcherPresence presence,
    LiveClusters clusters,
    TimeProvider time,
    AlertWorkerServices services
) : AlertWorker(services, "watchers")
{
    public const string Kind = "watcher-silent";

    private readonly DateTimeOffset _startedAt = time.GetUtcNow();

    protected override TimeSpan Period => TimeSpan.FromSeconds(15);

    protected override IReadOnlySet<string> Kinds { get; } =
        AlertCatalog.GetDeclaredKinds(typeof(SilentWatcherMonitor));

    protected override IEnumerable<string> Clusters => clusters.All.Select(cluster => cluster.Key);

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

    protected override Task<IReadOnlyList<AlertCondition>?> EvaluateAsync(
        string cluster,
        IReadOnlyList<Alert> active,
        CancellationToken cancellationToken
    )
    {
        var silent = store.List().Where(watcher => watcher.SilentSince is not null).ToList();
        var selected = clusters.Primary;
        return Task.FromResult<IReadOnlyList<AlertCondition>?>(
            selected?.Key == cluster && silent.Count > 0 ? [CreateCondition(selected, silent)] : []
        );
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
        return new(Kind, ResourceRef.Cluster, null, cluster.Entry.Name, AlertSeverity.Warning, summary, evidence)
        {
            CauseKeys = silent.ConvertAll(watcher => watcher.Name),
        };
    }
}
