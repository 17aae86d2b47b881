using System.Collections.Concurrent;
using System.Data.Common;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Microsoft.EntityFrameworkCore;

namespace Jarvis.Monitoring.Problems;

/// <summary>A guest or node that is expected to be running. See <see cref="LastKnownStateEntity"/>.</summary>
internal sealed record LastKnownState(string Target, string Node, DateTimeOffset? StartedAt);

/// <summary>
/// Stores which guests and nodes are expected to be running, so that a stop is noticed even if the server was down at
/// the time. Writes only what has changed.
/// </summary>
internal sealed class LastKnownStateStore(AppDb db) : IClusterData
{
    private readonly ConcurrentDictionary<string, Dictionary<string, LastKnownState>> _saved = new(
        StringComparer.Ordinal
    );

    string? IClusterData.Description => null;

    /// <exception cref="DbException">The states cannot be read.</exception>
    public async Task<IReadOnlyList<LastKnownState>> LoadAsync(LiveCluster cluster, CancellationToken cancellationToken)
    {
        if (!IsStored(cluster))
        {
            return [];
        }

        var states = await db.ReadAsync(
            context =>
                context
                    .Set<LastKnownStateEntity>()
                    .Where(e => e.Cluster == cluster.Key)
                    .Select(e => new LastKnownState(e.Target, e.Node, e.StartedAt))
                    .ToList(),
            cancellationToken
        );
        _saved[cluster.Key] = states.ToDictionary(s => s.Target, StringComparer.Ordinal);
        return states;
    }

    /// <summary>Replaces the states of a cluster that has been loaded. Supports one caller at a time.</summary>
    public async Task SaveAsync(
        LiveCluster cluster,
        IReadOnlyList<LastKnownState> states,
        CancellationToken cancellationToken
    )
    {
        if (!_saved.TryGetValue(cluster.Key, out var saved))
        {
            return;
        }

        var changed = states.Where(s => saved.GetValueOrDefault(s.Target) != s).ToList();
        if (changed.Count == 0 && states.Count == saved.Count)
        {
            return;
        }

        var next = states.ToDictionary(s => s.Target, StringComparer.Ordinal);
        var outdated = saved.Values.Where(s => next.GetValueOrDefault(s.Target) != s).Select(s => s.Target).ToList();
        try
        {
            await db.WriteAsync(context => Replace(context, cluster.Key, outdated, changed), cancellationToken);
            _saved.TryUpdate(cluster.Key, next, saved);
        }
        catch (DbException)
        {
            // The database reports its own errors, and the next evaluation retries.
        }
    }

    /// <summary>Deletes the states of clusters that were removed from the configuration.</summary>
    /// <exception cref="DbException">The states cannot be deleted.</exception>
    public Task DeleteOtherClustersAsync(List<string> keys, CancellationToken cancellationToken) =>
        db.WriteAsync(
            context => context.Set<LastKnownStateEntity>().Where(e => !keys.Contains(e.Cluster)).ExecuteDelete(),
            cancellationToken
        );

    public void DeleteRows(AppDbContext context, string key)
    {
        _saved.TryRemove(key, out _);
        context.Set<LastKnownStateEntity>().Where(e => e.Cluster == key).ExecuteDelete();
    }

    /// <summary>The demo's simulator starts in its initial state with every start of the server.</summary>
    private static bool IsStored(LiveCluster cluster) => cluster.Entry.Origin is not ClusterOrigin.Demo;

    private void Replace(AppDbContext context, string key, List<string> outdated, List<LastKnownState> changed)
    {
        // The cluster may have been removed while this write waited.
        if (!_saved.ContainsKey(key))
        {
            return;
        }

        var rows = context.Set<LastKnownStateEntity>();
        if (outdated.Count > 0)
        {
            rows.Where(e => e.Cluster == key && outdated.Contains(e.Target)).ExecuteDelete();
        }

        rows.AddRange(
            changed.Select(s => new LastKnownStateEntity
            {
                Cluster = key,
                Target = s.Target,
                Node = s.Node,
                StartedAt = s.StartedAt,
            })
        );
    }
}
