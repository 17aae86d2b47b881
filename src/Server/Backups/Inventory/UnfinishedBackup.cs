using Jarvis.Proxmox.Wire;

namespace Jarvis.Server.Backups.Inventory;

/// <summary>Recognizes Proxmox Backup Server snapshots that are still being written, or that a crash left behind.</summary>
internal static class UnfinishedBackup
{
    /// <summary>Such a snapshot has no manifest and therefore no size. Proxmox VE lists it with a size of one byte.</summary>
    public static bool Matches(StorageVolume volume) => volume is { Format: "pbs-vm" or "pbs-ct", Size: 1 };
}
