using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Backups;

/// <summary>Reads backups, jobs and task logs within the polling budget. Null means that they could not be read.</summary>
internal sealed class BackupDataReader(
    ClusterReaders readers,
    BackupLister backupLister,
    UncheckedItems uncheckedItems,
    ErrorCatalog catalog
)
{
    private const int LogPageLines = 5_000;

    [Limit("Pages of 5,000 lines that are read of a backup task's log")]
    private const int MaxLogPages = 40;

    /// <summary>Lists the backups on each storage separately. Fails only if no storage can be listed.</summary>
    public async Task<Result<BackupListing, ApiError>> GetBackupsAsync(
        LiveCluster cluster,
        CancellationToken cancellationToken
    )
    {
        var storages = cluster.Current.View.Storages.Where(s => !s.Missing && s.Content.Contains("backup")).ToList();
        if (storages.Count == 0)
        {
            var empty = await ReadAsync(null);
            var failure = empty.Error is { Status: StatusCodes.Status403Forbidden } ? empty.Error : null;
            uncheckedItems.Record(cluster, ResourceRef.Cluster, "backups", failure);
            return empty;
        }

        uncheckedItems.Record(cluster, ResourceRef.Cluster, "backups", null);
        List<BackupFile> files = [];
        List<UnreadableStorage> unreadable = [];
        List<ApiError> errors = [];
        foreach (var sameName in storages.GroupBy(s => s.Name))
        {
            var listing = await ReadAsync(sameName.Key);
            files.AddRange(listing.Value?.Items ?? []);
            if (listing.Error is { } listingError)
            {
                errors.Add(listingError);
            }

            foreach (var storage in sameName)
            {
                var target = storage.Ref;
                var reason = listing.Error?.Detail
                    ?? listing.Value!.UnreadableStorages.FirstOrDefault(u => u.Storage == storage.Id)?.Reason;
                if (reason is null)
                {
                    uncheckedItems.Record(cluster, target, "backups", null);
                    continue;
                }

                // A storage or node that is offline has its own alert, or is off on purpose.
                var isError =
                    storage.Status is StorageStatus.Available
                    && listing.Error is null or { Status: StatusCodes.Status502BadGateway };
                uncheckedItems.Add(cluster, target, "backups", reason, isError, listing.Error);
                unreadable.Add(new(storage.Id, reason));
            }
        }

        if (unreadable.Count == storages.Count)
        {
            return errors.Find(error => error.Status is StatusCodes.Status403Forbidden)
                ?? BackupLister.NoReadableStorageError(unreadable);
        }

        return new BackupListing(files, unreadable);

        async Task<Result<BackupListing, ApiError>> ReadAsync(string? storage)
        {
            readers.For(cluster, CallerScope.Jarvis).BeginBackgroundReads();
            return await backupLister.ReadNowAsync(cluster, storage, cancellationToken);
        }
    }

    public Task<IReadOnlyList<ScheduledBackup>?> GetBackupJobsAsync(
        LiveCluster cluster,
        CancellationToken cancellationToken
    )
    {
        var node = cluster.Current.View.Nodes.FirstOrDefault(n => n is { Status: NodeStatus.Online, Missing: false });
        return readers
            .For(cluster, CallerScope.Jarvis)
            .CheckAsync(
                ResourceRef.Cluster,
                "backup jobs",
                client => ScheduledBackup.ReadAllAsync(client, node?.Name, cancellationToken),
                cancellationToken
            );
    }

    /// <summary>Reads the newest finished backup tasks from a node's own task list.</summary>
    public async Task<IReadOnlyList<TaskView>?> GetBackupTasksAsync(
        LiveCluster cluster,
        string node,
        int limit,
        CancellationToken cancellationToken
    )
    {
        var filter = new TaskFilter
        {
            Type = "vzdump",
            Limit = limit,
            IncludeRunning = false,
        };
        var result = await readers
            .For(cluster, CallerScope.Jarvis)
            .ReadInBackgroundAsync(
                ReadPolicy.Uncached,
                client => client.GetNodeTasksNowAsync(node, filter, cancellationToken),
                cancellationToken
            );
        uncheckedItems.Record(cluster, ResourceRef.Node(node), "backup tasks", result.Error);
        return result.Value?.Select(row => SnapshotBuilder.BuildTask(row, text => text)).OfType<TaskView>().ToList();
    }

    /// <summary>Reads the result for each guest from the log of a backup job.</summary>
    public async Task<BackupLog?> GetBackupLogAsync(
        LiveCluster cluster,
        string upid,
        CancellationToken cancellationToken
    )
    {
        // The pages are too large to keep.
        var result = await readers
            .For(cluster, CallerScope.Jarvis)
            .ReadInBackgroundAsync(ReadPolicy.Uncached, ReadPagesAsync, cancellationToken);
        return result.Value;

        async Task<BackupLog> ReadPagesAsync(ProxmoxClient client)
        {
            // vzdump logs up to 100 progress lines for each VM, so an early failure is far from the end.
            var parser = new BackupLogParser(catalog);
            for (var page = 0; page < MaxLogPages; page++)
            {
                var lines = await client.GetTaskLogAsync(
                    Upid.Parse(upid),
                    page * LogPageLines,
                    LogPageLines,
                    cancellationToken
                );
                foreach (var line in lines)
                {
                    parser.Add(line.T ?? "");
                }

                if (lines.Count < LogPageLines)
                {
                    return parser.Build(isComplete: true);
                }
            }

            return parser.Build(isComplete: false);
        }
    }
}
