using System.Collections.Immutable;
using AmbientScope = Jarvis.Safety.AmbientScope;

namespace Jarvis.Integrations.Clusters;

/// <summary>
/// Holds the latest snapshot of a cluster and notifies subscribers of changes. The cluster's poller is the only writer.
/// </summary>
public sealed class LiveCluster
{
    private ImmutableArray<Action<ClusterChange>> _subscribers = [];
    private ImmutableArray<Action<TaskProgress>> _taskSubscribers = [];
    private volatile ClusterSnapshot _current;
    private volatile ClusterEntry _entry;
    private volatile Func<Task>? _refreshHandler;
    private PlannedDowntime _plannedDowntime = new();

    internal LiveCluster(ClusterEntry entry, double cadenceSeconds)
    {
        var (key, name, _, _) = _entry = entry;
        Key = key;
        Configs = new(this);
        _current = new(
            0,
            new()
            {
                Key = key,
                Header = new()
                {
                    Name = name,
                    Instance = Guid.NewGuid().ToString("N"),
                    ObservedAt = null,
                    UnreachableSince = null,
                    Error = null,
                    Quorate = null,
                    Version = null,
                    Access = null,
                    Observer = null,
                    CadenceSeconds = cadenceSeconds,
                },
                Nodes = [],
                Guests = [],
                Storages = [],
                Tasks = [],
            }
        );
    }

    public string Key { get; }

    /// <summary>The latest snapshot, without anything that is outside the current caller's scope.</summary>
    public ClusterSnapshot Current => ScopedState.Filter(_current, AmbientScope.Current);

    /// <summary>The whole snapshot, for totals and shared caches. Never return its rows to a caller.</summary>
    internal ClusterSnapshot Unfiltered => _current;

    /// <summary>The cluster's name, paused state and origin.</summary>
    public ClusterEntry Entry => _entry;

    /// <summary>
    /// Calls <paramref name="subscriber"/> after each change, on the poller's thread. The callback must be fast and must
    /// not throw.
    /// </summary>
    public IDisposable Subscribe(Action<ClusterChange> subscriber)
    {
        ImmutableInterlocked.Update(ref _subscribers, static (all, item) => all.Add(item), subscriber);
        return new CallbackDisposable(() =>
            ImmutableInterlocked.Update(ref _subscribers, static (all, item) => all.Remove(item), subscriber)
        );
    }

    /// <summary>
    /// Like <see cref="Subscribe"/>, for the progress of running tasks. Task logs are read only while there is a
    /// subscriber.
    /// </summary>
    public IDisposable SubscribeToTasks(Action<TaskProgress> subscriber)
    {
        ImmutableInterlocked.Update(ref _taskSubscribers, static (all, item) => all.Add(item), subscriber);
        return new CallbackDisposable(() =>
            ImmutableInterlocked.Update(ref _taskSubscribers, static (all, item) => all.Remove(item), subscriber)
        );
    }

    /// <summary>
    /// Requests an immediate poll, for example after an action. Completes when the result is published, or if the
    /// poller is not running.
    /// </summary>
    internal Task RefreshAsync()
    {
        using var unscoped = AmbientScope.Enter(null);
        return _refreshHandler?.Invoke() ?? Task.CompletedTask;
    }

    /// <summary>Set by the poller while it runs.</summary>
    internal void SetRefreshHandler(Func<Task>? handler) => _refreshHandler = handler;

    internal void SetEntry(ClusterEntry entry) => _entry = entry;

    internal ConfirmedStates ConfirmedStates { get; } = new();

    internal NodeAddresses NodeAddresses { get; } = new();

    internal NodeTemperatures Temperatures { get; } = new();

    internal PoolScans PoolScans { get; } = new();

    internal TemporaryGuests TemporaryGuests { get; } = new();

    internal GuestLedger Ledger { get; } = new();

    internal GuestConfigCache Configs { get; }

    internal PlannedDowntime PlannedDowntime => Volatile.Read(ref _plannedDowntime);

    /// <summary>The change can be evaluated more than once.</summary>
    internal void UpdatePlannedDowntime(Func<PlannedDowntime, PlannedDowntime> change) =>
        ImmutableInterlocked.Update(ref _plannedDowntime, change);

    /// <summary>Lists the node as rebooting until the result is disposed.</summary>
    internal IDisposable BeginPlannedReboot(string node)
    {
        UpdatePlannedDowntime(downtime => downtime with { RebootingNodes = downtime.RebootingNodes.Add(node) });
        return new CallbackDisposable(() =>
            UpdatePlannedDowntime(downtime => downtime with { RebootingNodes = downtime.RebootingNodes.Remove(node) })
        );
    }

    internal bool HasTaskSubscribers => !_taskSubscribers.IsEmpty;

    internal void PublishTaskProgress(TaskProgress progress)
    {
        foreach (var subscriber in _taskSubscribers)
        {
            subscriber(progress);
        }
    }

    /// <summary>
    /// Publishes <paramref name="next"/> if it differs from the current view. Returns the change, or null.
    /// </summary>
    internal ClusterChange? Publish(ClusterView next)
    {
        var before = _current;
        if (SnapshotDiff.Between(before.View, next) is not { } delta)
        {
            return null;
        }

        var change = new ClusterChange(this, before, new(before.Sequence + 1, next), delta);
        Configs.Observe(change);
        _current = change.After;
        foreach (var subscriber in _subscribers)
        {
            subscriber(change);
        }

        return change;
    }
}

/// <summary>Runs a callback when disposed.</summary>
internal sealed class CallbackDisposable(Action onDispose) : IDisposable
{
    public void Dispose() => onDispose();
}
