using System.Data.Common;
using Jarvis.Server.Clusters.LongRuns;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Operations.Snapshots;
using Jarvis.Server.Platform.Persistence;

namespace Jarvis.Server.Automation.GuestUpdates;

/// <summary>Stores the latest guest updates of each cluster.</summary>
internal sealed class GuestUpdateStore(AppDb db, LongRunTracker runs)
    : RunRecordStore<GuestUpdate, GuestUpdateEntity>(db, runs, GuestUpdatesJson.Default),
        IUndoSnapshotSource
{
    [Limit("Stored results of guest updates per cluster")]
    private const int MaxPerCluster = 500;

    public override string Description => "Guest update history";

    public Task<List<GuestUpdate>> ListRunAsync(string auditId, CancellationToken cancellationToken) =>
        ReadAsync(row => row.AuditId == auditId, cancellationToken);

    /// <summary>Lists the updates of the guests in the caller's scope, newest first.</summary>
    public async Task<GuestUpdateList> ListProgressAsync(
        IEnumerable<LiveCluster> clusters,
        CancellationToken cancellationToken
    )
    {
        List<GuestUpdate> updates = [];
        foreach (var cluster in clusters)
        {
            foreach (var (update, run) in await ListWithRunsAsync(cluster.Key, cancellationToken))
            {
                if (cluster.CanSeeGuest(update.Vmid) && !cluster.Ledger.IsEarlierRecord(update.Vmid, update.StartedAt))
                {
                    updates.Add(update.IsUnfinished() && run is null ? update.MarkInterrupted() : update);
                }
            }
        }

        return new([.. updates.OrderByDescending(u => u.StartedAt).ThenBy(u => u.Vmid)]);
    }

    public async Task RecordRollbackAsync(string cluster, int vmid, string snapshot)
    {
        try
        {
            var updates = await ReadAsync(row => row.Cluster == cluster, CancellationToken.None);
            if (
                updates.Find(u =>
                    u.Vmid == vmid
                    && u.Snapshot == snapshot
                    && u.State is not GuestUpdateState.RolledBack
                    && !u.IsUnfinished()
                ) is
                { } update
            )
            {
                var message =
                    $"Rolled back to snapshot {snapshot} on request. The result of the update was: {update.Message}";
                await SaveAsync(update.Finish(GuestUpdateState.RolledBack, message) with { Gap = null });
            }
        }
        catch (DbException)
        {
            // The rollback has succeeded, and the audit log has it.
        }
    }

    public async Task RecordDeletionAsync(string cluster, int vmid, string snapshot)
    {
        var updates = await ReadAsync(row => row.Cluster == cluster, CancellationToken.None);
        if (updates.Find(u => u.Vmid == vmid && u.Snapshot == snapshot) is { } update)
        {
            await SaveAsync(
                update with
                {
                    Snapshot = null,
                    Message = $"{update.Message} A later update has replaced the snapshot.",
                }
            );
        }
    }

    public async Task<IReadOnlySet<string>> ListUnresolvedSnapshotsAsync(
        string cluster,
        int vmid,
        CancellationToken cancellationToken
    ) =>
        (await ReadAsync(row => row.Cluster == cluster, cancellationToken))
            .Where(u => u.Vmid == vmid && u.State is not (GuestUpdateState.Updated or GuestUpdateState.NotVerified))
            .Where(u => u.Snapshot is not null && u.MayNeedRollback())
            .Select(u => u.Snapshot!)
            .ToHashSet(StringComparer.Ordinal);

    /// <summary>A later verified update shows that the guest works again.</summary>
    public async Task<IReadOnlySet<(int Vmid, string Name)>> ListUndoSnapshotsAsync(
        string cluster,
        CancellationToken cancellationToken
    ) =>
        (await ReadAsync(row => row.Cluster == cluster, cancellationToken))
            .GroupBy(update => update.Vmid)
            .SelectMany(updates =>
                updates
                    .OrderByDescending(update => update.StartedAt)
                    .TakeWhile(update => update is not { State: GuestUpdateState.Updated, Gap: null })
            )
            .Where(update => update.Snapshot is not null && update.MayNeedRollback())
            .Select(update => (update.Vmid, update.Snapshot!))
            .ToHashSet();

    protected override GuestUpdateEntity CreateRow(GuestUpdate record) =>
        new() { AuditId = record.AuditId, StartedAt = record.StartedAt };

    protected override List<Guid> FindExpired(GuestUpdate saved, IQueryable<GuestUpdateEntity> rows) =>
        [.. rows.OrderByDescending(e => e.StartedAt).Skip(MaxPerCluster).Select(e => e.Id)];
}
