using System.Data.Common;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;

namespace Jarvis.Maintenance.Backups;

/// <summary>Stores deleted guests. Every method throws <see cref="DbException"/> while the database is unavailable.</summary>
internal sealed class DeletedGuestStore(
    Documents<DeletionRecord> documents,
    LiveClusters liveClusters,
    TimeProvider time
)
{
    /// <summary>An entry with a final backup is listed until a user deletes that backup.</summary>
    [Limit("Time for which a deleted guest without a final backup is listed")]
    private static readonly TimeSpan RetentionWithoutBackup = TimeSpan.FromDays(30);

    public static readonly DocumentKind<DeletionRecord> Kind = new("deleted-guest", DeletionJson.Default.DeletionRecord)
    {
        Id = guest => guest.Id,
        IsCached = false,
        Cluster = guest => guest.Cluster,
        ClusterLabel = "The list of recently deleted guests, but not their final backups",
    };

    public Task SaveAsync(DeletionRecord guest) => documents.SaveAsync(guest, CancellationToken.None);

    /// <summary>Records that the final backup is gone, which ends the entry.</summary>
    public Task RemoveBackupAsync(DeletionRecord guest) =>
        SaveAsync(guest with { Volume = null, BackupBytes = guest.BackupBytes ?? 0 });

    public Task DeleteAsync(string id) => documents.DeleteAsync(id, CancellationToken.None);

    /// <summary>Also returns a pending deletion, and does not apply the caller's scope.</summary>
    public Task<DeletionRecord?> FindAsync(string id, CancellationToken cancellationToken) =>
        documents.FindAsync(id, cancellationToken);

    /// <summary>Also returns deletions that are no longer listed, and does not apply the caller's scope.</summary>
    public async Task<List<DeletionRecord>> ListCompletedAsync(CancellationToken cancellationToken) =>
        [.. (await documents.ListAsync(cancellationToken)).Where(guest => !guest.IsPending)];

    /// <summary>Returns the completed deletions in the caller's scope, newest first.</summary>
    public async Task<List<DeletionRecord>> ListVisibleAsync(
        IEnumerable<string> clusters,
        CancellationToken cancellationToken
    )
    {
        var keys = clusters.ToList();
        var cutoff = time.GetUtcNow() - RetentionWithoutBackup;
        return
        [
            .. from guest in await ListCompletedAsync(cancellationToken)
            where keys.Contains(guest.Cluster) && guest.IsVisible()
            where guest.Volume is not null || (guest.BackupBytes is null && guest.DeletedAt >= cutoff)
            orderby guest.DeletedAt descending
            select IsGoneAgain(guest) ? guest with { RestoredAt = null } : guest,
        ];
    }

    /// <summary>A restored guest whose VMID has passed to another guest can be restored again.</summary>
    private bool IsGoneAgain(DeletionRecord guest) =>
        guest.RestoredAt is { } at
        && liveClusters.Find(guest.Cluster)?.Ledger is { } ledger
        && ledger.WasReplacedSince(guest.RestoredVmid, at);
}
