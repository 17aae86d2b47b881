using Jarvis.Integrations.Clusters;

namespace Jarvis.Maintenance.Backups;

/// <summary>The backups of one guest on all storages of a cluster, newest first.</summary>
internal sealed record BackupGroup(int Vmid, GuestType Type, IReadOnlyList<BackupFile> Files)
{
    /// <summary>The guest, if it exists or the one with its VMID may turn out to be it.</summary>
    public GuestView? Holder { get; init; }

    /// <summary>Null if Jarvis has never seen the guest.</summary>
    public GuestTenure? Tenure { get; init; }

    /// <summary>Whether a user deleted the guest in Jarvis.</summary>
    public bool IsOfDeletedGuest => Holder is null && Tenure?.WasDeleted is true;

    /// <summary>Whether a guest has this one's name. Proxmox's default for a backup's notes is that name.</summary>
    public bool IsNamedAfter(GuestView guest) =>
        guest.Type == Type && (Tenure?.Name == guest.Name || Files[0].Volume.Notes?.Trim() == guest.Name);

    /// <summary>
    /// Whether a guest can be this one, restored after its loss. A copy that existed beside it has older data, and a guest
    /// that was created has none.
    /// </summary>
    public bool MayLiveOnAs(LiveCluster cluster, GuestView guest)
    {
        if (guest.Missing || guest.Vmid == Holder?.Vmid)
        {
            return !guest.Missing;
        }

        var other = cluster.Ledger.Find(guest.Vmid)?.Last;
        var isKnownSuccessor = guest.Vmid == Vmid && other?.Succession is Succession.Known;
        return !isKnownSuccessor && other?.IsFresh is not true && !(other?.FirstSeenAt < Tenure?.GoneAt);
    }

    /// <summary>Returns the groups that the caller may see, by VMID.</summary>
    public static List<BackupGroup> List(LiveCluster cluster, BackupInventory inventory)
    {
        var groups =
            from file in inventory.Files
            let type = BackupOwner.GetGuestType(file.Volume)
            where type is not null && file is { Volume.VmId: > 0, CreatedAt: not null }
            where BackupOwner.IsVisible(file.Volume, cluster)
            orderby file.CreatedAt descending
            group file by (
                Vmid: file.Volume.VmId!.Value,
                Type: type!.Value,
                Owner: BackupOwner.Find(file.Volume, cluster.Ledger)
            );
        return
        [
            .. groups
                .OrderBy(files => (files.Key.Vmid, files.Key.Type))
                .Select(files => Create(cluster, files.Key.Vmid, files.Key.Type, files.Key.Owner, [.. files])),
        ];
    }

    private static BackupGroup Create(
        LiveCluster cluster,
        int vmid,
        GuestType type,
        Ownership owner,
        List<BackupFile> files
    )
    {
        var mayBeCurrent = owner.IsCurrent || cluster.Ledger.Find(vmid)?.IsInDoubt is true;
        var guest = cluster.Current.Guest(vmid);
        return new(vmid, type, files)
        {
            Holder = mayBeCurrent && guest is { Missing: false } && guest.Type == type ? guest : null,
            Tenure = owner.Tenure?.Type == type ? owner.Tenure : null,
        };
    }
}
