using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Guests;

namespace Jarvis.Maintenance.Backups;

/// <summary>Lists the deleted guests, and checks that their final backups still exist.</summary>
internal sealed class DeletedGuestLister(DeletedGuestStore store, BackupStatusReader backups)
{
    public async Task<DeletedGuestList> ListAsync(
        IReadOnlyList<LiveCluster> clusters,
        CancellationToken cancellationToken
    )
    {
        var guests = await store.ListVisibleAsync(clusters.Select(cluster => cluster.Key), cancellationToken);
        HashSet<string> withoutBackup = [];
        foreach (var cluster in clusters)
        {
            var backedUp = guests.FindAll(guest => guest.Cluster == cluster.Key && guest.Volume is not null);
            if (backedUp.Count > 0)
            {
                var status = await backups.GetAsync(cluster, BackupStatusReader.CacheDuration, cancellationToken);
                withoutBackup.UnionWith(
                    backedUp.Where(guest => IsBackupMissing(cluster, guest, status)).Select(guest => guest.Id)
                );
            }
        }

        return new(
            guests.ConvertAll(guest => guest.ToContract() with { IsBackupMissing = withoutBackup.Contains(guest.Id) })
        );
    }

    /// <summary>Only a listing of the backup's own storage from after the deletion proves that the backup is gone.</summary>
    private static bool IsBackupMissing(LiveCluster cluster, DeletionRecord guest, BackupStatus status) =>
        status.Error is null
        && status.ListedAt >= guest.DeletedAt
        && NodeStorages.Find(cluster, guest.Node, guest.Volume!.Split(':')[0])
            is { Status: StorageStatus.Available } storage
        && status.UnreadableStorages.All(unreadable => unreadable.Storage != storage.Id)
        && status.Inventory.Files.All(file => file.Volume.VolId != guest.Volume);
}
