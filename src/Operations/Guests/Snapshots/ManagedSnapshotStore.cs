using System.Data.Common;
using Dapper;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;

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
    public Task SaveRetentionAsync(IReadOnlyList<ManagedSnapshot> points) =>
        db.WriteAsync(
            connection =>
            {
                foreach (var point in points)
                {
                    connection.Execute(
                        "UPDATE managed_snapshots SET outcome = @Outcome, expires_at = @ExpiresAt WHERE id = @Id",
                        new
                        {
                            point.Id,
                            point.Outcome,
                            point.ExpiresAt,
                        }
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
    public async Task<List<ManagedSnapshot>> ListRestorePointsAsync(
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
    public Task<List<ManagedSnapshot>> ListAsync(
        string cluster,
        string? scheduleId,
        CancellationToken cancellationToken
    ) =>
        db.ReadAsync(
            connection =>
                connection
                    .Query<ManagedSnapshot>(
                        "SELECT * FROM managed_snapshots WHERE cluster = @cluster AND schedule_id IS @scheduleId ORDER BY id",
                        new { cluster, scheduleId }
                    )
                    .ToList(),
            cancellationToken
        );

    public Task<List<ManagedSnapshot>> ListForGuestAsync(
        string cluster,
        int vmid,
        CancellationToken cancellationToken
    ) =>
        db.ReadAsync(
            connection =>
                connection
                    .Query<ManagedSnapshot>(
                        "SELECT * FROM managed_snapshots WHERE cluster = @cluster AND vmid = @vmid ORDER BY id",
                        new { cluster, vmid }
                    )
                    .ToList(),
            cancellationToken
        );

    /// <summary>Identifies every snapshot that Jarvis created in a cluster, on a schedule or before a change.</summary>
    public Task<HashSet<(int Vmid, string Name, long SnapTime)>> ListAllAsync(
        string cluster,
        CancellationToken cancellationToken
    ) =>
        db.ReadAsync(
            connection =>
                connection
                    .Query<ManagedSnapshot>("SELECT * FROM managed_snapshots WHERE cluster = @cluster", new { cluster })
                    .Select(e => (e.Vmid, e.Name, e.SnapTime))
                    .ToHashSet(),
            cancellationToken
        );

    public Task DeleteAsync(long id, CancellationToken cancellationToken) =>
        db.WriteAsync(
            connection => connection.Execute("DELETE FROM managed_snapshots WHERE id = @id", new { id }),
            cancellationToken
        );

    /// <summary>Deletes the record of a snapshot or backup that is gone, if it has one. Does not fail.</summary>
    public async Task TryDeleteAsync(string cluster, int vmid, string name)
    {
        try
        {
            await db.WriteAsync(
                connection =>
                    connection.Execute(
                        "DELETE FROM managed_snapshots WHERE cluster = @cluster AND vmid = @vmid AND name = @name",
                        new
                        {
                            cluster,
                            vmid,
                            name,
                        }
                    ),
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
            connection =>
                connection.Execute(
                    "DELETE FROM managed_snapshots WHERE cluster = @Cluster AND vmid = @Vmid",
                    new { guest.Cluster, guest.Vmid }
                ),
            cancellationToken
        );

    private Task<int> InsertAsync(
        string cluster,
        int vmid,
        string name,
        long snapTime,
        string? scheduleId,
        CancellationToken cancellationToken
    ) =>
        db.WriteAsync(
            connection =>
                connection.Execute(
                    """
                    INSERT INTO managed_snapshots (cluster, vmid, name, snap_time, schedule_id, created_at)
                    VALUES (@cluster, @vmid, @name, @snapTime, @scheduleId, @createdAt);
                    DELETE FROM managed_snapshots
                    WHERE id <= (SELECT id FROM managed_snapshots ORDER BY id DESC LIMIT 1 OFFSET @max)
                    """,
                    new
                    {
                        cluster,
                        vmid,
                        name,
                        snapTime,
                        scheduleId,
                        createdAt = time.GetUtcNow(),
                        max = MaxRecords,
                    }
                ),
            cancellationToken
        );
}
