using System.Runtime.CompilerServices;
using Jarvis.Server.Clusters.Polling;
using Jarvis.Server.Clusters.Queries;
using Jarvis.Server.Clusters.Registry;
using Jarvis.Server.Clusters.State;
using AmbientScope = Jarvis.Safety.AmbientScope;

namespace Jarvis.Server.Backups.Inventory;

/// <summary>A cluster's backups and backup jobs, and the logs of its latest failed backup tasks by task ID.</summary>
internal sealed record BackupStatus(
    BackupInventory Inventory,
    IReadOnlyList<UnreadableStorage> UnreadableStorages,
    IReadOnlyList<ScheduledBackup> Jobs,
    IReadOnlyDictionary<string, BackupLog> FailedTaskLogs
)
{
    /// <summary>The reason why nothing is known about the cluster's backups, or null.</summary>
    public string? Error { get; init; }

    /// <summary>When the listing of the storages began. Null if the cluster could not be queried at all.</summary>
    public DateTimeOffset? ListedAt { get; init; }

    /// <summary>False if the jobs could not be read, in which case an empty list proves nothing.</summary>
    public bool AreJobsKnown { get; init; }

    public static BackupStatus Unknown(string error) =>
        new(new([], []), [], [], new Dictionary<string, BackupLog>()) { Error = error };
}

/// <summary>
/// Reads a cluster's backups on demand, with one call per storage, and caches them until a backup task ends.
/// </summary>
internal sealed class BackupStatusReader(
    BackupLister backupLister,
    BackupDataReader backupData,
    ClusterClients clients,
    TimeProvider clock
)
{
    private const int MaxLogs = 16;
    private static readonly TimeSpan CacheDuration = TimeSpan.FromMinutes(5);
    private static readonly TimeSpan RetryInterval = TimeSpan.FromSeconds(30);

    // Keyed by connection, so that a new token or address starts with an empty cache.
    private readonly ConditionalWeakTable<ClusterConnection, Entry> _entries = [];
    private readonly Lock _lock = new();

    public async Task<BackupStatus> GetAsync(LiveCluster cluster, CancellationToken cancellationToken)
    {
        if (DescribeUnavailable(cluster) is { } reason)
        {
            return BackupStatus.Unknown(reason);
        }

        if (clients.Find(cluster) is not { } connection)
        {
            return BackupStatus.Unknown($"{cluster.Entry.Name} is not connected.");
        }

        // The cache is shared by all callers. They must return only the part that is in their scope.
        using var unscoped = AmbientScope.Enter(null);
        Entry? entry;
        lock (_lock)
        {
            var inputs = GetInputs(cluster.Current.View);
            if (!_entries.TryGetValue(connection, out entry) || !entry.IsCurrent(inputs))
            {
                var previous = entry?.Status;
                var status = Task.Run(() => ReadAsync(cluster, connection, previous), CancellationToken.None);
                entry = new(status, inputs, Freshness.FromNow(clock));
                _entries.AddOrUpdate(connection, entry);
            }
        }

        return await entry.Status.WaitAsync(cancellationToken);
    }

    /// <summary>Makes the next call read the cluster again, because a job has changed.</summary>
    public void Invalidate(LiveCluster cluster)
    {
        lock (_lock)
        {
            if (clients.Find(cluster) is { } connection && _entries.TryGetValue(connection, out var entry))
            {
                _entries.AddOrUpdate(connection, entry with { IsOutdated = true });
            }
        }
    }

    private static string? DescribeUnavailable(LiveCluster cluster) =>
        cluster.Current.View.Header switch
        {
            _ when cluster.Entry.Paused => $"{cluster.Entry.Name} is paused.",
            { UnreachableSince: not null } header => $"{header.Name} is unreachable: {header.Error ?? "no response"}",
            { ObservedAt: null } header => $"{header.Name} has not been polled yet.",
            { Access: { CanSeeGuests: false } or { CanSeeStorage: false } } =>
                "The API token needs VM.Audit and Datastore.Audit to see guests and storages.",
            _ => null,
        };

    /// <summary>The finished tasks and storage states that a listing accounts for. A new one outdates it.</summary>
    private static HashSet<string> GetInputs(ClusterView view) =>
        [
            .. view
                .Tasks.Where(t => t is { Type: "vzdump" or "imgdel" or "unknownimgdel", State: not TaskState.Running })
                .Select(t => t.Upid),
            .. view.Storages.Where(s => s.Content.Contains("backup")).Select(s => $"{s.Id} {s.Status}"),
        ];

    private async Task<BackupStatus> ReadAsync(
        LiveCluster cluster,
        ClusterConnection connection,
        Task<BackupStatus>? previous
    )
    {
        // A user is waiting, so these calls do not queue for the background budget.
        connection.Budget.MarkAsBurst();
        if (previous is not null)
        {
            // Otherwise this read could join a listing that began before the backup ended.
            await Task.WhenAny(previous);
        }

        // The jobs are read even if no storage is readable, because a backup server may list the backups instead.
        var listedAt = clock.GetUtcNow();
        var result = await backupLister.ReadAllNowAsync(cluster, CancellationToken.None);
        var listing = result.Value ?? new([], []);
        var snapshot = cluster.Current;
        var unreadable = listing
            .UnreadableStorages.Where(u => snapshot.Storage(u.Storage) is { Missing: false })
            .ToList();
        var earlier = previous is { IsCompletedSuccessfully: true } ? await previous : null;
        var jobs = await backupData.GetBackupJobsAsync(cluster, CancellationToken.None);
        return new(
            new(listing.Items, [.. unreadable.Select(u => snapshot.Storage(u.Storage)!)]),
            unreadable,
            // Without the jobs, each guest's schedule is inferred from its backups.
            jobs ?? earlier?.Jobs ?? [],
            await ReadFailedTaskLogsAsync(cluster, earlier)
        )
        {
            Error = result.Error?.Detail,
            ListedAt = listedAt,
            AreJobsKnown = jobs is not null || earlier is { AreJobsKnown: true },
        };
    }

    private async Task<Dictionary<string, BackupLog>> ReadFailedTaskLogsAsync(
        LiveCluster cluster,
        BackupStatus? earlier
    )
    {
        var snapshot = cluster.Current;
        // Jobs come first: only the log says which of their guests failed.
        var tasks = snapshot
            .View.Tasks.Where(t => t is { Type: "vzdump", State: TaskState.Failed })
            .OrderBy(t => t.Target.Length > 0)
            .ThenByDescending(t => t.StartedAt)
            .Take(MaxLogs);
        Dictionary<string, BackupLog> logs = [];
        foreach (var task in tasks)
        {
            var log = earlier?.FailedTaskLogs.GetValueOrDefault(task.Upid);
            if (log is null && snapshot.Node(task.Node) is { Status: NodeStatus.Online })
            {
                log = await backupData.GetBackupLogAsync(cluster, task.Upid, CancellationToken.None);
            }

            if (log is not null)
            {
                logs[task.Upid] = log;
            }
        }

        return logs;
    }

    private sealed record Entry(Task<BackupStatus> Status, HashSet<string> Inputs, Freshness Age)
    {
        public bool IsOutdated { get; init; }

        public bool IsCurrent(HashSet<string> inputs) =>
            !IsOutdated
            && inputs.IsSubsetOf(Inputs)
            && Status switch
            {
                { IsCompleted: false } => true,
                { IsCompletedSuccessfully: true, Result: { Error: null, UnreadableStorages.Count: 0 } } => Age.IsWithin(
                    CacheDuration
                ),
                _ => Age.IsWithin(RetryInterval),
            };
    }
}
