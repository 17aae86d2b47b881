using Jarvis.Integrations.Clusters;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Assistant.Investigation;

/// <summary>Finds what takes the most space on a storage.</summary>
internal sealed class StorageContentQuery(FactReader reader)
{
    /// <summary>Returns the storage unchanged if its content cannot be read.</summary>
    public async Task<StorageFacts> ReadAsync(StorageFacts storage, CancellationToken cancellationToken)
    {
        var view = reader.Snapshot.Storage(storage.Node is null ? storage.Name : $"{storage.Node}/{storage.Name}");
        if (!reader.Cluster.CanSeeAll() || view?.QueryNode is not { } node)
        {
            return storage;
        }

        var volumes = await reader.QueryAsync(
            $"content of storage {view.Id}",
            client => client.GetStorageContentAsync(node, view.Name, null, null, cancellationToken),
            cancellationToken
        );
        return volumes is null ? storage : storage with { LargestUse = DescribeLargestUse(volumes, storage.UsedBytes) };
    }

    private string? DescribeLargestUse(IReadOnlyList<StorageVolume> volumes, long? usedBytes)
    {
        if (volumes.Sum(GetSize) < usedBytes / 2)
        {
            return "Files or snapshots that Proxmox does not list";
        }

        return volumes.GroupBy(Describe).MaxBy(group => group.Sum(GetSize)) switch
        {
            null => null,
            var group when group.First().Content is "backup" && FindMainGuest([.. group]) is { } guest =>
                $"{group.Key} of {guest.DisplayName}",
            var group => group.Key,
        };
    }

    /// <summary>Returns the guest that owns more than half of the backups' size.</summary>
    private GuestView? FindMainGuest(List<StorageVolume> backups)
    {
        var largest = backups.GroupBy(backup => backup.VmId).MaxBy(group => group.Sum(GetSize))!;
        var guest = reader.Snapshot.Guest(largest.Key ?? 0);
        var ownSize = largest
            .Where(backup => guest is not null && BackupOwner.BelongsTo(backup, guest, reader.Cluster.Ledger))
            .Sum(GetSize);
        return ownSize > backups.Sum(GetSize) / 2 ? guest : null;
    }

    private static long GetSize(StorageVolume volume) => (volume.Used > 0 ? volume.Used : volume.Size) ?? 0;

    private static string Describe(StorageVolume volume) =>
        volume.Content switch
        {
            "backup" => "Backups",
            "images" or "rootdir" => "Guest disks and their snapshots",
            "iso" or "vztmpl" or "import" => "ISO images and templates",
            _ => "Other files",
        };
}
