using System.Data.Common;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Microsoft.EntityFrameworkCore;

namespace Jarvis.Maintenance.Backups;

/// <summary>Stores deleted guests. Every method throws <see cref="DbException"/> while the database is unavailable.</summary>
internal sealed class DeletedGuestStore(AppDb db, LiveClusters liveClusters, TimeProvider time)
{
    /// <summary>An entry with a final backup is listed until a user deletes that backup.</summary>
    [Limit("Time for which a deleted guest without a final backup is listed")]
    private static readonly TimeSpan RetentionWithoutBackup = TimeSpan.FromDays(30);

    public Task SaveAsync(DeletedGuestEntity guest) =>
        db.WriteAsync(context => context.Upsert(guest), CancellationToken.None);

    /// <summary>Records that the final backup is gone, which ends the entry.</summary>
    public Task RemoveBackupAsync(DeletedGuestEntity guest)
    {
        guest.Volume = null;
        guest.BackupBytes ??= 0;
        return SaveAsync(guest);
    }

    public Task DeleteAsync(string id) =>
        db.WriteAsync(
            context => context.Set<DeletedGuestEntity>().Where(e => e.Id == id).ExecuteDelete(),
            CancellationToken.None
        );

    /// <summary>Also returns a pending deletion, and does not apply the caller's scope.</summary>
    public Task<DeletedGuestEntity?> FindAsync(string id, CancellationToken cancellationToken) =>
        db.ReadAsync(context => context.Set<DeletedGuestEntity>().FirstOrDefault(e => e.Id == id), cancellationToken);

    /// <summary>Also returns deletions that are no longer listed, and does not apply the caller's scope.</summary>
    public Task<List<DeletedGuestEntity>> ListCompletedAsync(CancellationToken cancellationToken) =>
        db.ReadAsync(context => context.Set<DeletedGuestEntity>().Where(e => !e.IsPending).ToList(), cancellationToken);

    /// <summary>Returns the completed deletions in the caller's scope, newest first.</summary>
    public async Task<List<DeletedGuestEntity>> ListVisibleAsync(
        IEnumerable<string> clusters,
        CancellationToken cancellationToken
    )
    {
        var keys = clusters.ToList();
        var cutoff = time.GetUtcNow() - RetentionWithoutBackup;
        var guests = await db.ReadAsync(
            context =>
                context
                    .Set<DeletedGuestEntity>()
                    .Where(e => keys.Contains(e.Cluster) && !e.IsPending)
                    .Where(e => e.Volume != null || (e.BackupBytes == null && e.DeletedAt >= cutoff))
                    .OrderByDescending(e => e.DeletedAt)
                    .ToList(),
            cancellationToken
        );
        foreach (var guest in guests.Where(IsGoneAgain))
        {
            guest.RestoredAt = null;
        }

        return guests.FindAll(guest => guest.IsVisible());
    }

    /// <summary>A restored guest whose VMID has passed to another guest can be restored again.</summary>
    private bool IsGoneAgain(DeletedGuestEntity guest) =>
        guest.RestoredAt is { } at
        && liveClusters.Find(guest.Cluster)?.Ledger is { } ledger
        && ledger.WasReplacedSince(guest.RestoredVmid, at);
}
