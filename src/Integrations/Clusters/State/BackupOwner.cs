using Jarvis.Proxmox.Wire;

namespace Jarvis.Integrations.Clusters;

/// <summary>Matches backups to guests. The VMID alone is not enough: IDs are reused, and other hosts may write to the
/// same storage.</summary>
internal static class BackupOwner
{
    public static GuestType? GetGuestType(StorageVolume backup) =>
        backup switch
        {
            { SubType: "qemu" } => GuestType.Vm,
            { SubType: "lxc" or "openvz" } => GuestType.Container,
            // Older releases send no subtype.
            { Format: "pbs-vm" or ['v', 'm', 'a', ..] } => GuestType.Vm,
            { Format: "pbs-ct" or "tgz" or ['t', 'a', 'r', ..] } => GuestType.Container,
            _ => null,
        };

    /// <summary>Whether the volume is in the current caller's scope: it is a disk or backup of a guest in it.</summary>
    public static bool IsVisible(StorageVolume volume, LiveCluster cluster) =>
        cluster.CanSeeAll()
        || volume.VmId is { } vmid
            && cluster.Current.Guest(vmid) is { } guest
            && (volume.Content is not "backup" || BelongsTo(volume, guest, cluster.Ledger));

    public static bool BelongsTo(StorageVolume backup, GuestView guest, GuestLedger ledger) =>
        HasIdAndType(backup, guest) && Find(backup, ledger).IsCurrent;

    public static Ownership Find(StorageVolume backup, GuestLedger ledger) =>
        ledger.FindOwner(
            backup.VmId,
            backup.CTime is >= 0 and <= TimestampLimits.MaxUnixSeconds
                ? DateTimeOffset.FromUnixTimeSeconds(backup.CTime.Value)
                : null
        );

    /// <summary>
    /// Proxmox prunes by VMID, so a later guest's backups would replace all of an earlier one. Returns the newest backup
    /// of each earlier guest that has no protected one.
    /// </summary>
    /// <param name="backups">The backups with the ID and type of one guest.</param>
    /// <param name="ledger">Its cluster's ledger.</param>
    public static List<StorageVolume> ListAtRisk(IEnumerable<StorageVolume> backups, GuestLedger ledger) =>
        [
            .. backups
                .GroupBy(backup => Find(backup, ledger))
                .Where(ofGuest => !ofGuest.Key.IsCurrent && ofGuest.All(backup => backup.Protected is not true))
                .Select(ofGuest => ofGuest.MaxBy(backup => backup.CTime)!),
        ];

    /// <summary>Says why the older backups with a guest's VMID do not count for it.</summary>
    public static string DescribeEarlierBackups(GuestLedger ledger, int vmid) =>
        ledger.Find(vmid)?.Last.Succession is Succession.Uncertain or Succession.Unchecked
            ? "Jarvis cannot tell whether the older backups with its ID are of this guest, so they do not count."
            : "The backups with its ID are of an earlier guest.";

    public static bool HasIdAndType(StorageVolume backup, GuestView guest) =>
        backup.VmId == guest.Vmid && (GetGuestType(backup) ?? guest.Type) == guest.Type;
}
