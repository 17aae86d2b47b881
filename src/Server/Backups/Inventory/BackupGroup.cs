using Jarvis.Server.Clusters.State;

namespace Jarvis.Server.Backups.Inventory;

/// <summary>The backups with one VMID and guest type on all storages of a cluster, newest first.</summary>
internal sealed record BackupGroup(int Vmid, GuestType Type, IReadOnlyList<BackupFile> Files)
{
    /// <summary>The guest of the same type that has the VMID now. Its backups cannot be told from an earlier guest's.</summary>
    public GuestView? Holder { get; init; }

    /// <summary>Whether a user deleted the guest in Jarvis.</summary>
    public bool IsOfDeletedGuest { get; init; }

    /// <summary>Whether the newest backup's notes are the guest's name, which is Proxmox's default for them.</summary>
    public bool IsNamedAfter(GuestView guest) => guest.Type == Type && Files[0].Volume.Notes?.Trim() == guest.Name;

    /// <summary>Returns the groups that the caller may see, by VMID.</summary>
    public static List<BackupGroup> List(LiveCluster cluster, BackupInventory inventory)
    {
        var groups =
            from file in inventory.Files
            let type = BackupOwner.GetGuestType(file.Volume)
            where type is not null && file is { Volume.VmId: > 0, CreatedAt: not null }
            where BackupOwner.IsVisible(file.Volume, cluster)
            orderby file.CreatedAt descending
            group file by (Vmid: file.Volume.VmId!.Value, Type: type!.Value);
        return
        [
            .. groups
                .OrderBy(files => files.Key)
                .Select(files => Create(cluster, files.Key.Vmid, files.Key.Type, [.. files])),
        ];
    }

    private static BackupGroup Create(LiveCluster cluster, int vmid, GuestType type, List<BackupFile> files)
    {
        var current = files.FindAll(file => !cluster.FormerGuests.OwnsBackup(vmid, file.Volume.CTime, file.VolumeId));
        return new(vmid, type, current.Count > 0 ? current : files)
        {
            Holder = cluster.Current.Guest(vmid) is { Missing: false } guest && guest.Type == type ? guest : null,
            IsOfDeletedGuest = current.Count == 0,
        };
    }
}
