using Jarvis.Proxmox;
using Jarvis.Server.Clusters.Queries;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Platform.Persistence;
using Microsoft.EntityFrameworkCore;

namespace Jarvis.Server.Operations.Snapshots;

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
        var type = LookupService.GetApiGuestType(guest);
        var snapshots = await client.GetSnapshotsAsync(guest.Node, type, guest.Vmid, cancellationToken);
        if (snapshots.FirstOrDefault(s => s.Name == name)?.SnapTime is not { } snapTime)
        {
            return;
        }

        await db.WriteAsync(
            context =>
            {
                context.Insert(
                    new ManagedSnapshotEntity
                    {
                        Cluster = cluster,
                        Vmid = guest.Vmid,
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

    /// <summary>Returns the records of a schedule, or of safety snapshots for null, oldest first.</summary>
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

    Task IGuestData.DeleteAsync(GuestKey guest, CancellationToken cancellationToken) =>
        db.WriteAsync(
            context =>
                context
                    .Set<ManagedSnapshotEntity>()
                    .Where(e => e.Cluster == guest.Cluster && e.Vmid == guest.Vmid)
                    .ExecuteDelete(),
            cancellationToken
        );
}
