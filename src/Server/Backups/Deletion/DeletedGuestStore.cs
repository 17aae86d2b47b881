using System.Data.Common;
using Jarvis.Server.Platform.Persistence;
using Microsoft.EntityFrameworkCore;

namespace Jarvis.Server.Backups.Deletion;

/// <summary>Stores deleted guests. Every method throws <see cref="DbException"/> while the database is unavailable.</summary>
internal sealed class DeletedGuestStore(AppDb db, TimeProvider time)
{
    /// <summary>An entry with a final backup stays until a user deletes that backup.</summary>
    private static readonly TimeSpan RetentionWithoutBackup = TimeSpan.FromDays(30);

    public Task SaveAsync(DeletedGuestEntity guest)
    {
        var cutoff = time.GetUtcNow() - RetentionWithoutBackup;
        return db.WriteAsync(
            context =>
            {
                context.Set<DeletedGuestEntity>().Where(e => e.Volume == null && e.DeletedAt < cutoff).ExecuteDelete();
                context.Upsert(guest);
            },
            CancellationToken.None
        );
    }

    public Task DeleteAsync(string id) =>
        db.WriteAsync(
            context => context.Set<DeletedGuestEntity>().Where(e => e.Id == id).ExecuteDelete(),
            CancellationToken.None
        );

    /// <summary>Also returns a pending deletion, and does not apply the caller's scope.</summary>
    public Task<DeletedGuestEntity?> FindAsync(string id, CancellationToken cancellationToken) =>
        db.ReadAsync(context => context.Set<DeletedGuestEntity>().FirstOrDefault(e => e.Id == id), cancellationToken);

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
                    .Where(e => keys.Contains(e.Cluster) && !e.IsPending && (e.Volume != null || e.DeletedAt >= cutoff))
                    .OrderByDescending(e => e.DeletedAt)
                    .ToList(),
            cancellationToken
        );
        return guests.FindAll(guest => guest.IsVisible());
    }
}
