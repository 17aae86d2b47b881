using Jarvis.Proxmox.Wire;
using Jarvis.Server.Clusters.State;

namespace Jarvis.Server.Clusters.Queries.Backups;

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

    public static bool BelongsTo(StorageVolume backup, GuestView guest) =>
        backup.VmId == guest.Vmid && (GetGuestType(backup) ?? guest.Type) == guest.Type;
}
