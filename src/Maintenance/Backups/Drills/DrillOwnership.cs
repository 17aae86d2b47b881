using Jarvis.Integrations.Clusters;
using Jarvis.Proxmox;

namespace Jarvis.Maintenance.Backups;

/// <summary>Decides whether a guest is the one that a drill created. A matching VMID alone proves nothing.</summary>
internal static class DrillOwnership
{
    public const string NamePrefix = "jarvis-drill-";

    public static string GetName(StoredDrill drill) => NamePrefix + drill.Id;

    public static string GetNotes(StoredDrill drill) =>
        $"Temporary guest of Jarvis restore drill {drill.Id}. It will be deleted unless you rename it. "
        + "If you keep it, turn on Backup for its disks.";

    /// <summary>Returns the guest's disks. ISO images and empty drives are not included.</summary>
    public static IEnumerable<string> GetDisks(GuestConfig config) =>
        GuestVolume.From(config).Where(volume => !volume.IsCdrom).Select(volume => volume.Source);

    /// <summary>Returns why the guest must not be touched, or null if it belongs to the drill.</summary>
    /// <param name="drill">The drill.</param>
    /// <param name="config">The current configuration of the guest that has the drill's temporary VMID.</param>
    /// <param name="isOwnRestoreLatest">Whether the latest task that created a guest with this VMID is the drill's.</param>
    public static string? FindMismatch(StoredDrill drill, GuestConfig config, bool isOwnRestoreLatest)
    {
        // A failed VM restore leaves a placeholder with no name, notes or disks.
        if (isOwnRestoreLatest && drill.Disks is null && config.Settings.Keys.All(key => key is "digest" or "memory"))
        {
            return null;
        }

        if (
            config.Name != GetName(drill)
            || config.Description?.Contains(drill.Id, StringComparison.Ordinal) is not true
        )
        {
            return "its name or notes are not those of the restore test";
        }

        if (config.Template)
        {
            return "it is a template";
        }

        return
            drill.Disks is { } restored && GetDisks(config).Except(restored.Split('\n'), StringComparer.Ordinal).Any()
            ? "it has a disk that the restore test did not restore"
            : null;
    }
}
