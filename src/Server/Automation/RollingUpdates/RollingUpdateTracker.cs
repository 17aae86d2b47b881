using System.Collections.Concurrent;
using Jarvis.Server.Clusters.State;

namespace Jarvis.Server.Automation.RollingUpdates;

/// <summary>Tracks the rolling updates that run in this process: at most one per cluster.</summary>
internal sealed class RollingUpdateTracker(RollingUpdateStore store)
{
    private readonly ConcurrentDictionary<string, RollingUpdateState> _active = new(StringComparer.Ordinal);

    public bool TryBegin(string cluster) => _active.TryAdd(cluster, RollingUpdateState.Running);

    public void End(string cluster) => _active.TryRemove(cluster, out _);

    public bool IsActive(string cluster) => _active.ContainsKey(cluster);

    /// <summary>Returns false if the cluster has no running update.</summary>
    public bool RequestPause(string cluster) =>
        _active.TryUpdate(cluster, RollingUpdateState.Pausing, RollingUpdateState.Running) || IsPausing(cluster);

    public bool IsPausing(string cluster) => _active.GetValueOrDefault(cluster) is RollingUpdateState.Pausing;

    /// <summary>Lists the stored updates. One that is stored as running but does not run is shown as interrupted.</summary>
    public async Task<RollingUpdateList> ListAsync(
        IEnumerable<LiveCluster> clusters,
        CancellationToken cancellationToken
    )
    {
        List<RollingUpdate> items = [];
        foreach (var key in clusters.Select(c => c.Key))
        {
            // A run can start or end during the read.
            var wasActive = IsActive(key);
            foreach (var (index, update) in (await store.ListAsync(key, cancellationToken)).Index())
            {
                var isActive = index == 0 && (wasActive || IsActive(key));
                var state = update.State switch
                {
                    RollingUpdateState.Running when !isActive => RollingUpdateState.Interrupted,
                    RollingUpdateState.Running when IsPausing(key) => RollingUpdateState.Pausing,
                    var stored => stored,
                };
                items.Add(update with { State = state });
            }
        }

        return new([.. items.OrderByDescending(u => u.StartedAt)]);
    }
}
