using System.Collections.Concurrent;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Safety;
using Microsoft.Data.Sqlite;

namespace Jarvis.Maintenance.Backups;

/// <summary>Backs up the configuration of nodes, one node at a time, and reports the state of these backups.</summary>
internal sealed class HostConfigService(
    HostConfigStore store,
    HostConfigReader reader,
    INodeDirectory nodes,
    SshHostResolver hosts,
    LiveClusters clusters,
    EventLog events,
    TimeProvider time
) : IDisposable, IClusterData
{
    private static readonly TimeSpan Interval = TimeSpan.FromDays(1);
    private readonly ConcurrentDictionary<(string Cluster, string Node), string> _errors = new();
    private readonly SemaphoreSlim _backupLock = new(1, 1);

    string IClusterData.Description => "Host configuration backups";

    // They are needed to rebuild a cluster that has failed.
    string IClusterData.Option => "host-config-backups";

    public void Dispose() => _backupLock.Dispose();

    /// <summary>Lists the current nodes and the former nodes that have backups. A null cluster means all.</summary>
    public async Task<IReadOnlyList<HostConfigNode>> ListAsync(string? cluster, CancellationToken cancellationToken)
    {
        var versions = (await store.ListAsync(cancellationToken)).ToLookup(version => (version.Cluster, version.Node));
        var current = nodes.GetAll();
        return
        [
            .. current
                .Union(versions.Select(group => group.Key))
                .Where(id => cluster is null || id.Cluster == cluster)
                .OrderBy(id => id.Cluster, StringComparer.Ordinal)
                .ThenBy(id => id.Node, StringComparer.Ordinal)
                .Select(id => new HostConfigNode(
                    id.Cluster,
                    id.Node,
                    current.Contains(id) && hosts.Find(id.Cluster, id.Node) is not null,
                    _errors.GetValueOrDefault(id),
                    [.. versions[id]]
                )),
        ];
    }

    /// <summary>Backs up each node that has a backup which was last checked a day or more ago.</summary>
    public async Task BackUpDueNodesAsync(CancellationToken cancellationToken)
    {
        if (!nodes.GetAll().Any(id => hosts.Find(id.Cluster, id.Node) is not null))
        {
            return;
        }

        foreach (var node in await ListAsync(null, cancellationToken))
        {
            if (
                node is { CanBackUp: true, Versions: [var latest, ..] }
                && TickSchedule.IsDue(time.GetUtcNow() - latest.CheckedAt, Interval, HostConfigWorker.CheckInterval)
                && clusters.Find(node.Cluster)?.Entry.Paused is not true
            )
            {
                await BackUpAsync(node.Cluster, node.Node, null, cancellationToken);
            }
        }
    }

    /// <summary>Backs up a node. <paramref name="user"/> is null for a daily backup.</summary>
    public async Task<Result<HostConfigBackupResult, ApiError>> BackUpAsync(
        string cluster,
        string node,
        string? user,
        CancellationToken cancellationToken
    )
    {
        if (!nodes.GetAll().Contains((cluster, node)))
        {
            return ApiError.NotFound("NODE_UNKNOWN", $"Cluster '{cluster}' has no node named '{node}'.");
        }

        await _backupLock.WaitAsync(cancellationToken);
        try
        {
            var snapshot = await reader.ReadAsync(hosts.Get(cluster, node), cancellationToken);
            var result = await store.SaveAsync(cluster, node, snapshot, user, cancellationToken);
            _errors.TryRemove((cluster, node), out _);
            if (result.Changed || user is not null)
            {
                var summary = result.Changed
                    ? $"Backed up the configuration of {node}."
                    : $"The configuration of {node} has not changed since its last backup.";
                events.TryPost(HostConfigEvents.Create("host-config.backup", cluster, node, user, summary));
            }

            return result;
        }
        catch (Exception e) when (e is SshFailedException or InvalidDataException or IOException)
        {
            var message = $"Cannot back up the configuration of {node}: {e.Message}";
            // A daily backup is retried every hour, but each error is reported once.
            if (user is not null || _errors.GetValueOrDefault((cluster, node)) != message)
            {
                var failure = HostConfigEvents.Create("host-config.failed", cluster, node, user, message);
                events.TryPost(failure with { Severity = Severity.Warning });
            }

            _errors[(cluster, node)] = message;
            return ApiError.Conflict("HOST_CONFIG_FAILED", message);
        }
        finally
        {
            _backupLock.Release();
        }
    }

    /// <summary>Deletes the versions of a node, or of a whole cluster if <paramref name="node"/> is null.</summary>
    public async Task DeleteAsync(string cluster, string? node, CancellationToken cancellationToken)
    {
        await _backupLock.WaitAsync(cancellationToken);
        try
        {
            await store.DeleteAsync(cluster, node, cancellationToken);
            foreach (var id in _errors.Keys.Where(id => id.Cluster == cluster && (node is null || id.Node == node)))
            {
                _errors.TryRemove(id, out _);
            }
        }
        finally
        {
            _backupLock.Release();
        }
    }

    public void DeleteRows(SqliteConnection connection, string key) => HostConfigStore.Delete(connection, key, null);

    // Also waits for a running backup, and deletes its version.
    public Task OnDeletedAsync(string key) => DeleteAsync(key, null, CancellationToken.None);
}
