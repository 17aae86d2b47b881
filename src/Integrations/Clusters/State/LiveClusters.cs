using System.Collections.Immutable;
using AmbientScope = Jarvis.Safety.AmbientScope;

namespace Jarvis.Integrations.Clusters;

/// <summary>How a cluster was registered.</summary>
public enum ClusterOrigin
{
    Configuration,
    Added,
    Demo,
}

/// <summary>A registered cluster, whether monitored or paused.</summary>
public sealed record ClusterEntry(string Key, string Name, bool Paused, ClusterOrigin Origin)
{
    /// <summary>Whether the cluster is simulated, regardless of its origin.</summary>
    internal bool IsDemo { get; init; } = Origin is ClusterOrigin.Demo;
}

/// <summary>The clusters of this server. The list is replaced whenever a cluster is added or removed.</summary>
public sealed class LiveClusters
{
    private ImmutableArray<Action<IReadOnlyList<LiveCluster>>> _subscribers = [];
    private volatile IReadOnlyList<LiveCluster> _all = [];

    /// <summary>The clusters in the current caller's scope.</summary>
    public IReadOnlyList<LiveCluster> All =>
        AmbientScope.Current is { } scope ? [.. _all.Where(c => scope.IncludesCluster(c.Key))] : _all;

    /// <summary>The only cluster, or null unless there is exactly one.</summary>
    public LiveCluster? Only => All is [var cluster] ? cluster : null;

    /// <summary>Alerts and recommendations belong to a cluster. Those about Jarvis itself are listed with only this one.</summary>
    public LiveCluster? Primary => All.Where(c => !c.Entry.Paused).MinBy(c => c.Entry.IsDemo);

    public LiveCluster? Find(string key) => All.FirstOrDefault(c => c.Key == key);

    /// <summary>
    /// Calls <paramref name="subscriber"/> after each change of the list or of an entry. The callback must be fast and
    /// must not throw. A new cluster publishes nothing before this call.
    /// </summary>
    public IDisposable Subscribe(Action<IReadOnlyList<LiveCluster>> subscriber)
    {
        ImmutableInterlocked.Update(ref _subscribers, static (all, item) => all.Add(item), subscriber);
        return new CallbackDisposable(() =>
            ImmutableInterlocked.Update(ref _subscribers, static (all, item) => all.Remove(item), subscriber)
        );
    }

    /// <summary>Replaces the list. Not thread-safe.</summary>
    internal void Replace(IReadOnlyList<LiveCluster> all)
    {
        _all = all;
        foreach (var subscriber in _subscribers)
        {
            subscriber(all);
        }
    }
}
