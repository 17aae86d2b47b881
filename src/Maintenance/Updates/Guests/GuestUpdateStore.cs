using System.Data.Common;
using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;
using Jarvis.Operations.Guests;
using Jarvis.Platform.Core;

namespace Jarvis.Maintenance.Updates;

/// <summary>Stores the latest guest updates of each cluster.</summary>
internal sealed class GuestUpdateStore(
    Documents<GuestUpdate> documents,
    LongRunTracker runs,
    ManagedSnapshotStore restorePoints
) : RunRecordStore<GuestUpdate>(documents, runs), IRollbackRecorder
{
    [Limit("Stored results of guest updates per cluster")]
    private const int MaxPerCluster = 500;

    public static readonly DocumentKind<GuestUpdate> Kind = CreateKind(
        "guest-update",
        GuestUpdatesJson.Default.GuestUpdate
    ) with
    {
        Retention = new(MaxPerCluster, update => update.StartedAt),
        ClusterLabel = "Guest update history",
    };

    public async Task<List<GuestUpdate>> ListRunAsync(string auditId, CancellationToken cancellationToken) =>
        [.. (await Documents.ListAsync(cancellationToken)).Where(update => update.AuditId == auditId)];

    /// <summary>Lists the updates of the guests in the caller's scope, newest first.</summary>
    public async Task<GuestUpdateList> ListProgressAsync(
        IEnumerable<LiveCluster> clusters,
        CancellationToken cancellationToken
    )
    {
        List<GuestUpdate> updates = [];
        foreach (var cluster in clusters)
        {
            var stored = await ListWithRunsAsync(cluster.Key, cancellationToken);
            var existing = await restorePoints.ListRestorePointNamesAsync(cluster.Key, cancellationToken);
            foreach (var (update, run) in stored)
            {
                if (cluster.CanSeeGuest(update.Vmid) && !cluster.Ledger.IsEarlierRecord(update.Vmid, update.StartedAt))
                {
                    var shown = update.IsUnfinished() && run is null ? update.MarkInterrupted() : update;
                    var name = new GuestResolver(cluster, update.StartedAt).Read(update.Vmid, GuestProperty.Name);
                    shown = shown with { Name = name ?? shown.Name };
                    var isGone =
                        !shown.IsUnfinished() && !existing.Contains((shown.Vmid, shown.Snapshot ?? shown.Backup));
                    updates.Add(isGone ? shown with { Snapshot = null, Backup = null } : shown);
                }
            }
        }

        return new([.. updates.OrderByDescending(u => u.StartedAt).ThenBy(u => u.Vmid)]);
    }

    public async Task RecordRollbackAsync(GuestRollback rollback)
    {
        try
        {
            var updates = await ListAsync(rollback.Cluster, CancellationToken.None);
            foreach (var update in updates.Where(update => IsReverted(update, rollback)))
            {
                var action = rollback.IsRestore
                    ? $"Restored from backup {rollback.Snapshot}"
                    : $"Rolled back to snapshot {rollback.Snapshot} on request";
                var message = $"{action}. The result of the update was: {update.Message}";
                await SaveAsync(update.Finish(GuestUpdateState.RolledBack, message) with { Gap = null });
            }
        }
        catch (DbException)
        {
            // The rollback has succeeded, and the audit log has it.
        }
    }

    /// <summary>A rollback reverts the update that took the snapshot or backup, and every later one that changed the guest.</summary>
    private static bool IsReverted(GuestUpdate update, GuestRollback rollback)
    {
        if (update.Vmid != rollback.Vmid || update.IsUnfinished() || update.State is GuestUpdateState.RolledBack)
        {
            return false;
        }

        var hasChangedGuest =
            update.State is not (GuestUpdateState.UpToDate or GuestUpdateState.Skipped or GuestUpdateState.Blocked);
        var restorePoint = rollback.IsRestore ? update.Backup : update.Snapshot;
        return restorePoint == rollback.Snapshot || (hasChangedGuest && rollback.Reverts(update.StartedAt));
    }
}
