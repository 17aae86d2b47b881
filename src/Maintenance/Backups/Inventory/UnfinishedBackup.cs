using Jarvis.Proxmox.Wire;

namespace Jarvis.Maintenance.Backups;

/// <summary>Recognizes backups that are still being written, or that a crash left behind.</summary>
internal static class UnfinishedBackup
{
    /// <summary>
    /// Such an archive is empty. Such a Proxmox Backup Server snapshot has no manifest and therefore no size, and
    /// Proxmox VE lists it with a size of one byte.
    /// </summary>
    public static bool Matches(StorageVolume volume) =>
        volume.Format is "pbs-vm" or "pbs-ct" ? volume.Size is 1 : volume.Size is 0;
}
