using System.Globalization;
using System.Text.RegularExpressions;
using Jarvis.Proxmox;
using Jarvis.Server.Clusters.Queries;
using Jarvis.Server.Clusters.Queries.Checks;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Platform.Http;
using NodeStatus = Jarvis.Server.Clusters.State.NodeStatus;
using StorageStatus = Jarvis.Server.Clusters.State.StorageStatus;

namespace Jarvis.Server.Backups.Inventory;

/// <summary>
/// The result of a backup job for each guest: an error, or null on success. For an extremely long log, only the first
/// guests are included.
/// </summary>
internal sealed record BackupLog(
    IReadOnlyDictionary<int, string?> ErrorsByVmid,
    bool IsComplete,
    VzdumpCommand? Command
);

/// <summary>Reads backups, jobs and task logs within the polling budget. Null means that they could not be read.</summary>
internal sealed partial class BackupDataReader(
    LookupService lookupService,
    BackgroundReader reader,
    BackupLister backupLister,
    UncheckedItems uncheckedItems
)
{
    private const int LogPageLines = 5_000;
    private const int MaxLogPages = 40;

    /// <summary>Lists the backups on each storage separately. Null only when no storage is listed and the token may not see any.</summary>
    public async Task<BackupInventory?> GetBackupsAsync(LiveCluster cluster, CancellationToken cancellationToken)
    {
        var storages = cluster.Current.View.Storages.Where(s => !s.Missing && s.Content.Contains("backup")).ToList();
        if (storages.Count == 0)
        {
            var empty = await ReadAsync(null);
            var failure = empty.Error is { Status: StatusCodes.Status403Forbidden } ? empty.Error : null;
            uncheckedItems.Record(cluster, ResourceRef.Cluster, "backups", failure);
            return empty.Value is null ? null : new([], []);
        }

        uncheckedItems.Record(cluster, ResourceRef.Cluster, "backups", null);
        List<BackupFile> files = [];
        List<StorageView> unreadable = [];
        // Sequential, because listing all storages at once might never fit into the call budget.
        foreach (var sameName in storages.GroupBy(s => s.Name))
        {
            var listing = await ReadAsync(sameName.Key);
            files.AddRange(listing.Value?.Items ?? []);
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
                uncheckedItems.Add(cluster, target, "backups", reason, isError);
                unreadable.Add(storage);
            }
        }

        return new(files, unreadable);

        Task<ApiResult<BackupListing>> ReadAsync(string? storage) =>
            lookupService.RunInBackgroundAsync(
                cluster,
                () => backupLister.ReadAsync(cluster, null, storage, cancellationToken),
                cancellationToken
            );
    }

    public Task<IReadOnlyList<ScheduledBackup>?> GetBackupJobsAsync(
        LiveCluster cluster,
        CancellationToken cancellationToken
    )
    {
        var node = cluster.Current.View.Nodes.FirstOrDefault(n => n is { Status: NodeStatus.Online, Missing: false });
        return reader.CheckAsync(
            cluster,
            ResourceRef.Cluster,
            "backup jobs",
            2,
            client => ScheduledBackup.ReadAllAsync(client, node?.Name, CancellationToken.None),
            cancellationToken
        );
    }

    /// <summary>Reads the result for each guest from the log of a backup job.</summary>
    public Task<BackupLog?> GetBackupLogAsync(LiveCluster cluster, string upid, CancellationToken cancellationToken) =>
        reader.QueryAsync(
            cluster,
            $"log of {upid}",
            2,
            async client =>
            {
                // vzdump logs up to 100 progress lines for each VM, so an early failure is far from the end.
                Dictionary<int, string?> errorsByVmid = [];
                VzdumpCommand? command = null;
                for (var page = 0; page < MaxLogPages; page++)
                {
                    var lines = await client.GetTaskLogAsync(
                        Upid.Parse(upid),
                        page * LogPageLines,
                        LogPageLines,
                        CancellationToken.None
                    );
                    command ??= lines.Select(l => VzdumpCommand.Parse(l.T)).FirstOrDefault(c => c is not null);
                    foreach (var match in lines.Select(l => BackupResultLine().Match(l.T ?? "")).Where(m => m.Success))
                    {
                        var vmid = int.Parse(match.Groups["vmid"].Value, CultureInfo.InvariantCulture);
                        errorsByVmid[vmid] = match.Groups["why"] is { Success: true } reason ? reason.Value : null;
                    }

                    if (lines.Count < LogPageLines)
                    {
                        return new BackupLog(errorsByVmid, IsComplete: true, command);
                    }
                }

                return new BackupLog(errorsByVmid, IsComplete: false, command);
            },
            cancellationToken
        );

    [GeneratedRegex(
        @"ERROR: Backup of (?:VM|CT) (?<vmid>\d{3,9}) failed - (?<why>.{0,300})|INFO: Finished Backup of (?:VM|CT) (?<vmid>\d{3,9})"
    )]
    private static partial Regex BackupResultLine();
}
