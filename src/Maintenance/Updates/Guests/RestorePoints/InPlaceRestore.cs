using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Updates;

/// <summary>The rules for restoring a backup over its guest. Proxmox deletes the guest's disks before it reads the backup.</summary>
internal static class InPlaceRestore
{
    /// <summary>Returns a clause that explains why Jarvis must leave the restore to a user, or null.</summary>
    public static string? FindObstacle(GuestHandle handle, GuestConfig config)
    {
        var volumes = GetVolumes(config);
        if (RootOnly.FindMountThatPreventsRestore(volumes) is { } mount)
        {
            return $"only root@pam may restore the host path {mount.Slot}";
        }

        if (RootOnly.FindUnremovableSettings(config.Settings).FirstOrDefault() is { } setting)
        {
            return $"only root@pam may restore its {setting} setting";
        }

        if (volumes.Find(volume => !volume.IsBackedUp) is { } excluded)
        {
            return $"the backup does not contain {excluded.Slot}";
        }

        if (handle.Type is ApiGuestType.Lxc && volumes.DistinctBy(volume => volume.Storage).Count() > 1)
        {
            return "a restore would move all of its volumes to one storage";
        }

        return config switch
        {
            _ when config["parent"] is not null => "a restore would delete its snapshots",
            { Protection: true } => "it has Proxmox's protection flag",
            _ when handle.Guest.HaState is not (null or "ignored") => "it is managed by HA",
            _ when AmbientScope.Current?.HasWholeClusters() is false => "a restore needs access to the whole cluster",
            _ => null,
        };
    }

    /// <summary>Lists the disks and mount points that a backup leaves out.</summary>
    public static IEnumerable<string> FindUncovered(GuestConfig config) =>
        from volume in GetVolumes(config)
        where !volume.IsBackedUp
        select $"{volume.Slot} ({volume.Source})";

    public static bool HaveSameVolumes(GuestConfig first, GuestConfig second) =>
        GetVolumes(first)
            .Select(v => (v.Slot, v.Source))
            .SequenceEqual(GetVolumes(second).Select(v => (v.Slot, v.Source)));

    /// <summary>A container's volumes are all restored to one storage. Each disk of a VM returns to its own.</summary>
    public static string? GetStorage(GuestHandle handle, GuestConfig config) =>
        handle.Type is ApiGuestType.Lxc ? GetVolumes(config).Find(volume => volume.Slot == "rootfs")?.Storage : null;

    /// <summary>Returns the sentence with the command that restores the backup as root, which keeps host paths and devices.</summary>
    public static string DescribeCommand(GuestHandle handle, GuestConfig config, string backup)
    {
        var isContainer = handle.Type is ApiGuestType.Lxc;
        var volumes = GetVolumes(config);
        // Over the guest, Proxmox would delete a container's other volumes, or replace a VM's physical disk with a copy.
        var endangered = volumes.Find(v => isContainer ? !v.IsBackedUp && !v.IsHostPath : v.IsBackedUp && v.IsHostPath);
        var vmid = PlanText.FormatNumber(handle.Vmid);
        var target = endangered is null ? vmid : "$(pvesh get /cluster/nextid)";
        var archive = ShellWords.Quote(backup);
        var storage = GetStorage(handle, config)
            ?? (endangered is null ? null : volumes.Select(v => v.Storage).FirstOrDefault(name => name is not null));
        var restore =
            (isContainer ? $"pct restore {target} {archive}" : $"qmrestore {archive} {target}")
            + (storage is null ? "" : $" --storage {ShellWords.Quote(storage)}");
        if (endangered is not null)
        {
            return $"A restore over the guest would lose {endangered.Slot}. "
                + $"To restore the backup as a new guest, run this as root on {handle.Guest.Node}: `{restore}`.";
        }

        var tool = isContainer ? "pct" : "qm";
        var detached = isContainer ? [] : volumes.FindAll(v => !v.IsBackedUp && !v.IsUnused).ConvertAll(v => v.Slot);
        return $"To restore the backup, run this as root on {handle.Guest.Node}: "
            + $"`{tool} stop {vmid}; {restore} --force 1 && {tool} start {vmid}`."
            + (detached.Count == 0 ? "" : $" Then attach {string.Join(", ", detached)} again.");
    }

    private static List<GuestVolume> GetVolumes(GuestConfig config) =>
        [.. GuestVolume.From(config).Where(volume => volume.IsDisk || volume.IsUnused)];
}
