using System.Collections.Concurrent;
using System.Data.Common;
using Dapper;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Microsoft.Data.Sqlite;

namespace Jarvis.Monitoring.Problems;

/// <summary>A guest or node that is expected to be running. One without a state is intentionally off.</summary>
/// <param name="Target"><c>guest/VMID</c> or <c>node/NAME</c>.</param>
/// <param name="Node">The node, or the guest's node.</param>
/// <param name="StartedAt">When the guest started. Null for a node.</param>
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
            connection =>
                connection
                    .Query<LastKnownState>(
                        "SELECT target, node, started_at FROM last_known_states WHERE cluster = @Key",
                        new { cluster.Key }
                    )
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
            await db.WriteAsync(connection => Replace(connection, cluster.Key, outdated, changed), cancellationToken);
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
            connection =>
                connection.Execute(
                    "DELETE FROM last_known_states WHERE cluster NOT IN (SELECT value FROM json_each(@keys))",
                    new { keys = SqlList.From(keys) }
                ),
            cancellationToken
        );

    public void DeleteRows(SqliteConnection connection, string key)
    {
        _saved.TryRemove(key, out _);
        connection.Execute("DELETE FROM last_known_states WHERE cluster = @key", new { key });
    }

    /// <summary>The demo's simulator starts in its initial state with every start of the server.</summary>
    private static bool IsStored(LiveCluster cluster) => cluster.Entry.Origin is not ClusterOrigin.Demo;

    private void Replace(SqliteConnection connection, string key, List<string> outdated, List<LastKnownState> changed)
    {
        // The cluster may have been removed while this write waited.
        if (!_saved.ContainsKey(key))
        {
            return;
        }

        connection.Execute(
            "DELETE FROM last_known_states WHERE cluster = @key AND target IN (SELECT value FROM json_each(@targets))",
            new { key, targets = SqlList.From(outdated) }
        );
        foreach (var state in changed)
        {
            connection.Execute(
                "INSERT INTO last_known_states (cluster, target, node, started_at) VALUES (@key, @Target, @Node, @StartedAt)",
                new
                {
                    key,
                    state.Target,
                    state.Node,
                    state.StartedAt,
                }
            );
        }
    }
}
