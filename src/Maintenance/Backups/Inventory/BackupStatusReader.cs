using System.Runtime.CompilerServices;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Safety;
using AmbientScope = Jarvis.Safety.AmbientScope;
using StorageConfig = Jarvis.Proxmox.Wire.StorageConfig;

namespace Jarvis.Maintenance.Backups;

/// <summary>A cluster's backups, its backup jobs and the settings that affect them.</summary>
internal sealed record BackupStatus(
    BackupInventory Inventory,
    IReadOnlyList<UnreadableStorage> UnreadableStorages,
    IReadOnlyList<ScheduledBackup> Jobs
)
{
    /// <summary>The reason why nothing is known about the cluster's backups, or null.</summary>
    public string? Error { get; init; }

    /// <summary>When the listing of the storages began. Null if the cluster could not be queried at all.</summary>
    public DateTimeOffset? ListedAt { get; init; }

    /// <summary>False if the jobs could not be read, in which case an empty list proves nothing.</summary>
    public bool AreJobsKnown { get; init; }

    /// <summary>The settings of the storages that the token can see, by name. Includes disabled storages.</summary>
    public IReadOnlyDictionary<string, StorageConfig> Storages { get; init; } = new Dictionary<string, StorageConfig>();

    /// <summary>The names of the storages whose backup server is marked as sometimes powered off.</summary>
    public IReadOnlyList<string> SometimesOffStorages { get; init; } = [];

    public BackupConfig Config { get; init; } = BackupConfig.Empty;

    public static BackupStatus Unknown(string error) => new(new([], []), [], []) { Error = error };

    public BackupStatus WithListing(BackupListing listing, ClusterSnapshot snapshot)
    {
        var unreadable = listing
            .UnreadableStorages.Where(u => snapshot.Storage(u.Storage) is { Missing: false })
            .ToList();
        return this with
        {
            Error = null,
            Inventory = new(listing.Items, [.. unreadable.Select(u => snapshot.Storage(u.Storage)!)])
            {
                Ledger = Inventory.Ledger,
            },
            UnreadableStorages = unreadable,
        };
    }
}

/// <summary>
/// Reads a cluster's backups, with one call per storage, and caches them until a backup ends. Users and the
/// monitor share the result. It is not filtered by the caller's scope.
/// </summary>
internal sealed class BackupStatusReader(
    BackupLister backupLister,
    BackupDataReader backupData,
    BackupConfigReader configReader,
    BackupTaskHistory history,
    ClusterClients clients,
    TimeProvider clock
)
{
    [Limit("Time for which pages reuse a listing of backups")]
    public static readonly TimeSpan CacheDuration = TimeSpan.FromMinutes(5);
    private static readonly TimeSpan RetryInterval = TimeSpan.FromSeconds(30);

    // Keyed by connection, so that a new token or address starts with an empty cache.
    private readonly ConditionalWeakTable<ClusterConnection, Entry> _entries = [];
    private readonly ConditionalWeakTable<ClusterConnection, BackupStatus> _latest = [];
    private readonly Lock _lock = new();

    /// <summary>For a user who is waiting: lists all storages at once, outside the call budget.</summary>
    public async Task<BackupStatus> GetAsync(LiveCluster cluster, TimeSpan maxAge, CancellationToken cancellationToken)
    {
        using var unscoped = AmbientScope.Enter(null);
        var (connection, reason) = FindConnection(cluster);
        if (connection is null)
        {
            return BackupStatus.Unknown(reason!);
        }

        connection.Budget.MarkAsBurst();
        await history.RefreshAsync(cluster, cancellationToken);
        Entry? entry;
        lock (_lock)
        {
            HashSet<string> inputs = [.. GetInputs(cluster), .. GetJobProgress(cluster)];
            if (!_entries.TryGetValue(connection, out entry) || !entry.IsCurrent(inputs, maxAge))
            {
                var previous = entry?.Status;
                var status = Task.Run(() => ReadAfterAsync(cluster, connection, previous), CancellationToken.None);
                entry = new(status, inputs, Freshness.FromNow(clock));
                _entries.AddOrUpdate(connection, entry);
            }
        }

        return await entry.Status.WaitAsync(cancellationToken);
    }

    /// <summary>For the monitor: lists one storage at a time, and waits for the call budget.</summary>
    public async Task RefreshAsync(LiveCluster cluster, CancellationToken cancellationToken)
    {
        if (FindConnection(cluster).Value is not { } connection)
        {
            return;
        }

        var inputs = GetInputs(cluster);
        var age = Freshness.FromNow(clock);
        _entries.TryGetValue(connection, out var before);
        var status = await ReadAsync(cluster, connection, backupData.GetBackupsAsync, cancellationToken);
        lock (_lock)
        {
            // A user's read or a change of a job in the meantime is newer.
            _entries.TryGetValue(connection, out var current);
            if (ReferenceEquals(current, before))
            {
                _entries.AddOrUpdate(connection, new(Task.FromResult(status), inputs, age));
            }
        }
    }

    /// <summary>Returns the result of the last read by any caller, or null before the first. Makes no call.</summary>
    public BackupStatus? GetLatest(LiveCluster cluster)
    {
        var (connection, reason) = FindConnection(cluster);
        if (connection is null)
        {
            return BackupStatus.Unknown(reason!);
        }

        return _latest.TryGetValue(connection, out var status) ? status : null;
    }

    /// <summary>Whether a backup was created or deleted, or a job or storage has changed, since the last read.</summary>
    public bool IsOutdated(LiveCluster cluster) =>
        clients.Find(cluster) is { } connection
        && (!_entries.TryGetValue(connection, out var entry) || !entry.Covers(GetInputs(cluster)));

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

    private Result<ClusterConnection, string> FindConnection(LiveCluster cluster)
    {
        if (DescribeUnavailable(cluster, cluster.Entry.Name) is { } reason)
        {
            return reason;
        }

        return clients.Find(cluster) is { } connection ? connection : $"{cluster.Entry.Name} is not connected.";
    }

    /// <summary>Returns why the backups cannot be read, or null. <paramref name="subject"/> names the cluster.</summary>
    public static string? DescribeUnavailable(LiveCluster cluster, string subject) =>
        cluster.Current.View.Header switch
        {
            _ when cluster.Entry.Paused => $"{subject} is paused.",
            { UnreachableSince: not null } header =>
                $"{subject} is unreachable: {header.ErrorDescription ?? "no response"}",
            { ObservedAt: null } => $"{subject} has not been polled yet.",
            { Access: { CanSeeGuests: false } or { CanSeeStorage: false } } =>
                "The API token needs VM.Audit and Datastore.Audit to see guests and storages.",
            _ => null,
        };

    /// <summary>The finished tasks and storage states that a listing accounts for. A new one outdates it.</summary>
    private HashSet<string> GetInputs(LiveCluster cluster)
    {
        var view = cluster.Current.View;
        var storages = view.Storages.Where(s => s.Content.Contains("backup")).ToList();
        return
        [
            .. history.GetRuns(cluster).Select(run => run.Task.Upid),
            .. view
                .Tasks.Where(t => t is { Type: "imgdel" or "unknownimgdel", State: not TaskState.Running })
                .Select(t => t.Upid),
            .. storages.Select(s => $"{s.Id} {s.Status} {s.Missing}"),
            // A storage that was removed or disabled has no state of its own anymore.
            string.Join(',', storages.Select(s => s.Id).Order(StringComparer.Ordinal)),
        ];
    }

    /// <summary>
    /// The guest that each running job has reached. A job's earlier guests have their backups long before its task ends.
    /// The monitor leaves this out, because it would list the storages all through the night.
    /// </summary>
    private static IEnumerable<string> GetJobProgress(LiveCluster cluster)
    {
        var view = cluster.Current.View;
        return from task in view.Tasks
            where task is { Type: "vzdump", State: TaskState.Running } && string.IsNullOrEmpty(task.Target)
            let locked = view.Guests.Where(guest => guest.Lock is "backup" && guest.Node == task.Node)
            select $"{task.Upid} {string.Join(',', locked.Select(guest => guest.Vmid))}";
    }

    private async Task<BackupStatus> ReadAfterAsync(LiveCluster cluster, ClusterConnection connection, Task? previous)
    {
        if (previous is not null)
        {
            // Otherwise this read could join a listing that began before the backup ended.
            await Task.WhenAny(previous);
        }

        return await ReadAsync(
            cluster,
            connection,
            (liveCluster, token) => backupLister.ReadNowAsync(liveCluster, null, token),
            CancellationToken.None
        );
    }

    private async Task<BackupStatus> ReadAsync(
        LiveCluster cluster,
        ClusterConnection connection,
        Func<LiveCluster, CancellationToken, Task<Result<BackupListing, ApiError>>> list,
        CancellationToken cancellationToken
    )
    {
        var listedAt = clock.GetUtcNow();
        var result = await list(cluster, cancellationToken);
        var snapshot = cluster.Current;
        var listing = result.Value
            ?? new(
                [],
                [
                    .. snapshot
                        .View.Storages.Where(s => s.Content.Contains("backup"))
                        .Select(s => new UnreadableStorage(s.Id, result.Error!.Detail)),
                ]
            );

        // A new backup can have a new encryption key, so the settings must be as recent as the listing.
        var storages = configReader.GetStoragesAsync(cluster, TimeSpan.MinValue, cancellationToken);

        // The jobs are read even if no storage is readable, because a backup server may list the backups instead.
        // Without them, each guest's schedule is inferred from its backups.
        _latest.TryGetValue(connection, out var earlier);
        var jobs = await backupData.GetBackupJobsAsync(cluster, cancellationToken)
            ?? (earlier is { AreJobsKnown: true } ? earlier.Jobs : null);
        var empty = new BackupInventory([], []) { Ledger = cluster.Ledger };
        var status = new BackupStatus(empty, [], jobs ?? []).WithListing(listing, snapshot) with
        {
            Error = result.Error?.Detail,
            ListedAt = listedAt,
            AreJobsKnown = jobs is not null,
            Storages = await storages,
            Config = await configReader.GetAsync(cluster, jobs ?? [], cancellationToken),
        };
        lock (_lock)
        {
            if (!_latest.TryGetValue(connection, out var latest) || latest.ListedAt <= listedAt)
            {
                _latest.AddOrUpdate(connection, status);
                cluster.Ledger.ObserveBackups(
                    listing.Items.Select(file => file.Volume.VmId).OfType<int>(),
                    isComplete: result.Error is null && listing.UnreadableStorages.Count == 0,
                    listedAt
                );
            }
        }

        return status;
    }

    private sealed record Entry(Task<BackupStatus> Status, HashSet<string> Inputs, Freshness Age)
    {
        public bool IsOutdated { get; init; }

        public bool Covers(HashSet<string> inputs) => !IsOutdated && inputs.IsSubsetOf(Inputs);

        public bool IsCurrent(HashSet<string> inputs, TimeSpan maxAge) =>
            Covers(inputs)
            && Status switch
            {
                { IsCompleted: false } => true,
                { IsCompletedSuccessfully: true, Result: { Error: null, UnreadableStorages.Count: 0 } } => Age.IsWithin(
                    maxAge
                ),
                _ => Age.IsWithin(maxAge) && Age.IsWithin(RetryInterval),
            };
    }
}
