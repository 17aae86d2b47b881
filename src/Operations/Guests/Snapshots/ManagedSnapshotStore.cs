using System.Data.Common;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Microsoft.EntityFrameworkCore;

namespace Jarvis.Operations.Guests;

/// <summary>Records the snapshots that Jarvis created. Retention never deletes a snapshot without a record.</summary>
internal sealed class ManagedSnapshotStore(AppDb db, TimeProvider time) : IGuestData
{
    private const int MaxRecords = 50_000;

    /// <summary>Records a snapshot that was just created, with the creation time that Proxmox reports.</summary>
    public async Task RecordAsync(
        ProxmoxClient client,
        string cluster,
        GuestView guest,
        string name,
        string? scheduleId,
        CancellationToken cancellationToken
    )
    {
        var type = guest.GetApiType();
        var snapshots = await client.GetSnapshotsAsync(guest.Node, type, guest.Vmid, cancellationToken);
        if (snapshots.FirstOrDefault(s => s.Name == name)?.SnapTime is not { } snapTime)
        {
            return;
        }

        await InsertAsync(cluster, guest.Vmid, name, snapTime, scheduleId, cancellationToken);
    }

    /// <summary>Records the backup of a guest that cannot have a snapshot.</summary>
    public Task RecordBackupAsync(string cluster, int vmid, string volume) =>
        InsertAsync(cluster, vmid, volume, snapTime: 0, scheduleId: null, CancellationToken.None);

    /// <summary>Stores the outcome and the expiry of restore points.</summary>
    public Task SaveRetentionAsync(IReadOnlyList<ManagedSnapshotEntity> points) =>
        db.WriteAsync(
            context =>
            {
                foreach (var point in points)
                {
                    var (id, outcome, expiresAt) = (point.Id, point.Outcome, point.ExpiresAt);
                    context
                        .Set<ManagedSnapshotEntity>()
                        .Where(e => e.Id == id)
                        .ExecuteUpdate(update =>
                            update.SetProperty(e => e.Outcome, outcome).SetProperty(e => e.ExpiresAt, expiresAt)
                        );
                }
            },
            CancellationToken.None
        );

    /// <summary>Identifies the restore points that exist, as far as Jarvis knows.</summary>
    public async Task<HashSet<(int Vmid, string? Name)>> ListRestorePointNamesAsync(
        string cluster,
        CancellationToken cancellationToken
    ) => [.. (await ListAsync(cluster, null, cancellationToken)).Select(point => (point.Vmid, (string?)point.Name))];

    /// <summary>Identifies the restore points that a user may need to undo a change.</summary>
    public async Task<IReadOnlySet<(int Vmid, string Name)>> ListNeededAsync(
        string cluster,
        CancellationToken cancellationToken
    ) =>
        (await ListAsync(cluster, null, cancellationToken))
            .Where(RestorePointRule.IsNeeded)
            .Select(point => (point.Vmid, point.Name))
            .ToHashSet();

    /// <summary>Returns the restore points of a guest, oldest first.</summary>
    public async Task<List<ManagedSnapshotEntity>> ListRestorePointsAsync(
        string cluster,
        int vmid,
        CancellationToken cancellationToken
    ) =>
        [
            .. (await ListForGuestAsync(cluster, vmid, cancellationToken))
                .Where(e => e.ScheduleId is null)
                .OrderBy(e => e.CreatedAt)
                .ThenBy(e => e.Id),
        ];

    /// <summary>Returns the records of a schedule, or of restore points for null, oldest first.</summary>
    public Task<List<ManagedSnapshotEntity>> ListAsync(
        string cluster,
        string? scheduleId,
        CancellationToken cancellationToken
    ) =>
        db.ReadAsync(
            context =>
                context
                    .Set<ManagedSnapshotEntity>()
                    .Where(e => e.Cluster == cluster && e.ScheduleId == scheduleId)
                    .OrderBy(e => e.Id)
                    .ToList(),
            cancellationToken
        );

    public Task<List<ManagedSnapshotEntity>> ListForGuestAsync(
        string cluster,
        int vmid,
        CancellationToken cancellationToken
    ) =>
        db.ReadAsync(
            context => context.Set<ManagedSnapshotEntity>().Where(e => e.Cluster == cluster && e.Vmid == vmid).ToList(),
            cancellationToken
        );

    /// <summary>Identifies every snapshot that Jarvis created in a cluster, on a schedule or before a change.</summary>
    public Task<HashSet<(int Vmid, string Name, long SnapTime)>> ListAllAsync(
        string cluster,
        CancellationToken cancellationToken
    ) =>
        db.ReadAsync(
            context =>
                context
                    .Set<ManagedSnapshotEntity>()
                    .Where(e => e.Cluster == cluster)
                    .AsEnumerable()
                    .Select(e => (e.Vmid, e.Name, e.SnapTime))
                    .ToHashSet(),
            cancellationToken
        );

    public Task DeleteAsync(long id, CancellationToken cancellationToken) =>
        db.WriteAsync(
            context => context.Set<ManagedSnapshotEntity>().Where(e => e.Id == id).ExecuteDelete(),
            cancellationToken
        );

    /// <summary>Deletes the record of a snapshot or backup that is gone, if it has one. Does not fail.</summary>
    public async Task TryDeleteAsync(string cluster, int vmid, string name)
    {
        try
        {
            await db.WriteAsync(
                context =>
                    context
                        .Set<ManagedSnapshotEntity>()
                        .Where(e => e.Cluster == cluster && e.Vmid == vmid && e.Name == name)
                        .ExecuteDelete(),
                CancellationToken.None
            );
        }
        catch (DbException)
        {
            // A record without its snapshot matches nothing, and the next cleanup removes it.
        }
    }

    Task IGuestData.DeleteAsync(GuestKey guest, CancellationToken cancellationToken) =>
        db.WriteAsync(
            context =>
                context
                    .Set<ManagedSnapshotEntity>()
                    .Where(e => e.Cluster == guest.Cluster && e.Vmid == guest.Vmid)
                    .ExecuteDelete(),
            cancellationToken
        );

    private Task InsertAsync(
        string cluster,
        int vmid,
        string name,
        long snapTime,
        string? scheduleId,
        CancellationToken cancellationToken
    ) =>
        db.WriteAsync(
            context =>
            {
                context.Insert(
                    new ManagedSnapshotEntity
                    {
                        Cluster = cluster,
                        Vmid = vmid,
                        Name = name,
                        SnapTime = snapTime,
                        ScheduleId = scheduleId,
                        CreatedAt = time.GetUtcNow(),
                    }
                );
                context.Set<ManagedSnapshotEntity>().OrderByDescending(e => e.Id).Skip(MaxRecords).ExecuteDelete();
            },
            cancellationToken
        );
}
