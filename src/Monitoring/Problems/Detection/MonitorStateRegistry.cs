using System.Data.Common;
using System.Threading.Channels;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;

namespace Jarvis.Monitoring.Problems;

/// <summary>Holds the monitor's state for each cluster, and signals when a status evaluation is due.</summary>
internal sealed class MonitorStateRegistry(
    LiveClusters clusters,
    AlertStore alerts,
    LastKnownStateStore lastKnownStates,
    GuestStopAnalyzer stopAnalyzer,
    GuestFileSystems fileSystems,
    AlertCheckSet checkSet,
    IServiceProvider services,
    TimeProvider time,
    OutboundTransport transport
)
{
    private readonly Channel<bool> _evaluationRequests = Channel.CreateBounded<bool>(
        new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropWrite, SingleReader = true }
    );
    private readonly Dictionary<LiveCluster, (ClusterMonitorState State, IDisposable Subscription)> _monitored = [];
    private volatile IReadOnlyList<ClusterMonitorState> _states = [];

    public bool IsEmpty => _states.Count == 0;

    /// <summary>The states of the clusters whose monitoring is not paused.</summary>
    public IEnumerable<ClusterMonitorState> Active => _states.Where(state => !state.Cluster.Entry.Paused);

    /// <summary>Yields an item when a cluster changes or a probe completes. Supports one reader.</summary>
    public ChannelReader<bool> EvaluationRequests => _evaluationRequests.Reader;

    /// <summary>Returns the state of a cluster that is not paused and has been read at least once.</summary>
    public ClusterMonitorState? FindObserved(string key) =>
        Active.FirstOrDefault(state =>
            state.Cluster.Key == key && state.Cluster.Current.View.Header.ObservedAt is not null
        );

    public void RequestEvaluation() => _evaluationRequests.Writer.TryWrite(true);

    /// <summary>
    /// Returns when the cluster was last evaluated. Nodes and guests that were off at the first evaluation are assumed
    /// to be off intentionally, unless they were running before the server started.
    /// </summary>
    public DateTimeOffset? GetLastEvaluatedAt(LiveCluster cluster) =>
        _states.FirstOrDefault(e => e.Cluster == cluster)?.LastEvaluatedAt;

    /// <summary>
    /// Whether the cluster's alerts reflect its current state, not only its state when the server last stopped.
    /// </summary>
    public bool IsSettled(string cluster) =>
        clusters.Find(cluster) is not { } live || _states.Any(e => e.Cluster == live && e.IsSettled);

    /// <summary>Creates the state of added clusters and disposes that of removed ones. Not thread-safe.</summary>
    public async Task SyncAsync(CancellationToken cancellationToken)
    {
        var current = clusters.All;
        if (_states.Select(e => e.Cluster).SequenceEqual(current))
        {
            return;
        }

        foreach (var removed in _monitored.Keys.Except(current).ToList())
        {
            _monitored.Remove(removed, out var old);
            old.Subscription.Dispose();
            old.State.Dispose();
            foreach (var alert in alerts.Active.Where(a => a.Cluster == removed.Key).ToList())
            {
                await alerts.CloseAsync(alert, CloseReasons.Unmonitored, cancellationToken);
            }
        }

        foreach (var cluster in current)
        {
            if (_monitored.ContainsKey(cluster))
            {
                continue;
            }

            var activeAlerts = alerts.Active.Where(a => a.Cluster == cluster.Key).ToList();
            var checks = checkSet.Create(services).ToLookup(PeriodicChecks.IsFrequent);
            _monitored[cluster] = (
                new(
                    cluster,
                    new(activeAlerts, await LoadLastKnownAsync(cluster, cancellationToken)),
                    new(cluster.Key, activeAlerts, vmid => fileSystems.GetUsage(cluster, vmid)),
                    new(cluster, checks[false], activeAlerts, time),
                    new(cluster, checks[true], activeAlerts, time),
                    stopAnalyzer,
                    transport.TimeoutClock,
                    RequestEvaluation
                ),
                cluster.Subscribe(_ => RequestEvaluation())
            );
        }

        _states = [.. current.Select(c => _monitored[c].State)];
    }

    private async Task<IReadOnlyList<LastKnownState>> LoadLastKnownAsync(
        LiveCluster cluster,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return await lastKnownStates.LoadAsync(cluster, cancellationToken);
        }
        catch (DbException)
        {
            // The database reports its own errors. Monitoring must start without it.
            return [];
        }
    }

    /// <summary>Ends the cluster subscriptions and cancels running probes. The states stay readable.</summary>
    public void Stop()
    {
        foreach (var (state, subscription) in _monitored.Values)
        {
            subscription.Dispose();
            state.Dispose();
        }
    }
}
