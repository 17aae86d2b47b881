using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;

namespace Jarvis.Maintenance.Watchers;

/// <summary>Finds the node or guest that Jarvis runs on, so that a watcher can name the cause of an outage.</summary>
internal sealed class MainLocationWorker(
    WatcherStore store,
    LiveClusters clusters,
    SelfLocator locator,
    TimeProvider time,
    WorkerSupervisor supervisor
) : PeriodicWorker(supervisor, "location for watchers")
{
    /// <summary>A search reads the configuration of every running guest.</summary>
    private static readonly TimeSpan IncompleteSearchDelay = TimeSpan.FromHours(1);

    private readonly Dictionary<string, DateTimeOffset> _nextSearchAt = [];

    public MainLocation? Location { get; private set; }

    protected override TimeSpan Period => TimeSpan.FromSeconds(15);

    protected override bool IsIdle => Location is not null || store.List().Count == 0;

    public override Task StartAsync(CancellationToken cancellationToken)
    {
        store.Changed += Wake;
        return base.StartAsync(cancellationToken);
    }

    protected override async Task TickAsync(CancellationToken cancellationToken)
    {
        if (IsIdle)
        {
            return;
        }

        foreach (var cluster in clusters.All.Where(IsDue))
        {
            var found = await locator.FindAsync(cluster, cancellationToken);
            _nextSearchAt[cluster.Key] = found.IsComplete
                ? DateTimeOffset.MaxValue
                : time.GetUtcNow() + IncompleteSearchDelay;
            if (found.Found)
            {
                Location = new(cluster.Key, found.Node, found.Guest);
            }
        }
    }

    private bool IsDue(LiveCluster cluster) =>
        Location is null
        && cluster.Entry is { Paused: false, IsDemo: false }
        && cluster.Current.View.Header is { ObservedAt: not null, UnreachableSince: null }
        && _nextSearchAt.GetValueOrDefault(cluster.Key) <= time.GetUtcNow();
}
