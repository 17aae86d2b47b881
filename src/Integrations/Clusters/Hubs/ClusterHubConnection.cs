using System.Threading.Channels;
using Jarvis.Platform.Core;
using AmbientScope = Jarvis.Safety.AmbientScope;

namespace Jarvis.Integrations.Clusters;

/// <summary>
/// One connection to <c>/hubs/cluster</c>, with a short queue and the loop that sends it. A slow client loses the
/// oldest messages. The loop then detects the gap and sends a new snapshot.
/// </summary>
internal sealed class ClusterHubConnection(
    string connectionId,
    IClusterHubClient client,
    LiveClusters clusters,
    HubMetrics meters,
    CancellationToken aborted
)
{
    private const int QueuePerCluster = 8;
    private const int GuestsPerMessage = 500;

    private readonly Channel<Message> _queue = Channel.CreateBounded<Message>(
        new BoundedChannelOptions(QueuePerCluster * ClusterRegistry.MaxClusters)
        {
            FullMode = BoundedChannelFullMode.DropOldest,
            SingleReader = true,
        },
        _ => meters.RecordDroppedChange()
    );
    private readonly Dictionary<LiveCluster, long> _lastSentSequence = [];
    private IReadOnlyList<LiveCluster> _announcedClusters = [];
    private volatile bool _refreshPending;
    private volatile bool _clusterListPending;
    private volatile SubscriptionScope _scope = new(null, SubscriptionScopeKind.Cluster, "");

    public string ConnectionId => connectionId;

    public SubscriptionScope Scope => _scope;

    /// <summary>Changes the subscription. A new snapshot follows.</summary>
    public void SetScope(SubscriptionScope scope)
    {
        _scope = scope;
        Refresh();
    }

    public void Refresh()
    {
        _refreshPending = true;
        _queue.Writer.TryWrite(new Message.Refresh());
    }

    /// <summary>Sends the new cluster list before any other queued message.</summary>
    public void OnClusterListChanged()
    {
        _clusterListPending = true;
        _queue.Writer.TryWrite(new Message.Refresh());
    }

    public void Enqueue(ClusterChange change)
    {
        if (_scope.Includes(change.Cluster.Key))
        {
            _queue.Writer.TryWrite(new Message.Changed(change));
        }
    }

    public void EnqueueHeartbeat(LiveCluster cluster, DateTimeOffset now)
    {
        if (_scope.Includes(cluster.Key))
        {
            _queue.Writer.TryWrite(new Message.Heartbeat(cluster, cluster.Current.Sequence, now));
        }
    }

    public void Enqueue(TaskProgress progress)
    {
        if (_scope.Includes(progress.Cluster))
        {
            _queue.Writer.TryWrite(new Message.Task(progress));
        }
    }

    /// <summary>Sends the queue. Start it in the user's <see cref="AmbientScope"/>, which filters it.</summary>
    public async Task PumpAsync()
    {
        var activeScope = _scope;
        await SendClusterListAsync(activeScope);
        await foreach (var message in _queue.Reader.ReadAllAsync(aborted))
        {
            // Check flags rather than messages, because a message may have been dropped from the queue.
            if (_clusterListPending)
            {
                _clusterListPending = false;
                await SendClusterListAsync(activeScope);
            }

            if (_refreshPending)
            {
                _refreshPending = false;
                activeScope = _scope;
                meters.RecordRequestedResync();
                await SendAllSnapshotsAsync(activeScope);
            }

            switch (message)
            {
                case Message.Changed({ } change)
                    when activeScope.Includes(change.Cluster.Key) && _announcedClusters.Contains(change.Cluster):
                    await SendChangeAsync(change, activeScope);
                    break;
                case Message.Heartbeat(var cluster, var sequence, var now)
                    when activeScope.Includes(cluster.Key) && _announcedClusters.Contains(cluster):
                    if (sequence > _lastSentSequence.GetValueOrDefault(cluster))
                    {
                        await CatchUpAsync(cluster, activeScope);
                    }
                    await client.Heartbeat(
                        cluster.Key,
                        _lastSentSequence.GetValueOrDefault(cluster),
                        now,
                        cluster.Current.View.Header.UnreachableSince
                    );
                    break;
                case Message.Task({ } task) when clusters.Find(task.Cluster)?.CanSeeTask(task.Upid) is true:
                    await client.TaskProgress(task.Cluster, task.Upid, task.Percent, task.Line);
                    break;
            }
        }
    }

    private async Task SendChangeAsync(ClusterChange change, SubscriptionScope scope)
    {
        var sequence = change.After.Sequence;
        var last = _lastSentSequence.GetValueOrDefault(change.Cluster);
        if (sequence <= last)
        {
            return;
        }

        if (sequence > last + 1)
        {
            await CatchUpAsync(change.Cluster, scope);
            return;
        }

        await client.Delta(
            change.Cluster.Key,
            sequence,
            scope.Filter(ScopedState.Filter(change, AmbientScope.Current))
        );
        _lastSentSequence[change.Cluster] = sequence;
    }

    /// <summary>Sends the cluster list, and a snapshot of each new cluster.</summary>
    private async Task SendClusterListAsync(SubscriptionScope scope)
    {
        var previous = _announcedClusters;
        var current = clusters.All;
        await client.Clusters([.. current.Select(c => c.Entry)]);
        _announcedClusters = current;
        foreach (var removed in previous.Except(current))
        {
            _lastSentSequence.Remove(removed);
        }

        foreach (var cluster in current.Except(previous))
        {
            if (scope.Includes(cluster.Key))
            {
                await SendSnapshotAsync(cluster, scope);
            }
        }
    }

    private async Task SendAllSnapshotsAsync(SubscriptionScope scope)
    {
        foreach (var cluster in _announcedClusters)
        {
            if (scope.Includes(cluster.Key))
            {
                await SendSnapshotAsync(cluster, scope);
            }
        }
    }

    private Task CatchUpAsync(LiveCluster cluster, SubscriptionScope scope)
    {
        meters.RecordLagResync();
        return SendSnapshotAsync(cluster, scope);
    }

    private async Task SendSnapshotAsync(LiveCluster cluster, SubscriptionScope scope)
    {
        var snapshot = cluster.Current;
        var view = scope.Filter(snapshot.View);
        var batches = view.Guests.Chunk(GuestsPerMessage).ToArray();
        foreach (var batch in batches.SkipLast(1))
        {
            await client.Guests(view.Key, snapshot.Sequence, batch);
        }

        await client.Snapshot(batches.Length > 1 ? view with { Guests = batches[^1] } : view, snapshot.Sequence);
        _lastSentSequence[cluster] = snapshot.Sequence;
    }

    private abstract record Message
    {
        private Message() { }

        public sealed record Changed(ClusterChange Change) : Message;

        public sealed record Heartbeat(LiveCluster Cluster, long Sequence, DateTimeOffset Now) : Message;

        public sealed record Task(TaskProgress Progress) : Message;

        public sealed record Refresh : Message;
    }
}
