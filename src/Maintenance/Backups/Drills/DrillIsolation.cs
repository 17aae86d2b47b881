using System.Globalization;
using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Guests;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;

namespace Jarvis.Maintenance.Backups;

/// <summary>The rules that keep a drill's temporary guest away from the network, the host and the original guest.</summary>
internal static class DrillIsolation
{
    /// <summary>Returns a setting that reaches outside the guest and that an API token cannot remove, or null.</summary>
    public static string? FindRootOnlySetting(GuestConfig config) =>
        // The restore request replaces USB devices, so they do not count.
        RootOnly.FindUnremovableSettings(config.Settings).FirstOrDefault(key => GuestDevice.GetKind(key) != "usb");

    /// <summary>Returns the volumes whose data is in the backup.</summary>
    public static IReadOnlyList<GuestVolume> GetBackedUpVolumes(GuestConfig backup) =>
        [.. GuestVolume.From(backup).Where(volume => volume.IsBackedUp)];

    /// <summary>Returns the size in GiB, or null if it is unknown or unlimited.</summary>
    public static double? GetSizeGib(GuestVolume volume)
    {
        var text = volume.Options["size"];
        var size = long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var bytes)
            ? bytes / (double)(1L << 30)
            : Sizes.ParseGib(text);
        return size > 0 ? size : null;
    }

    /// <summary>Returns the restore parameters that replace settings of the backup.</summary>
    public static Dictionary<string, string> CreateOverrides(GuestConfig backup, ApiGuestType type, string storage)
    {
        // With the original's MAC addresses, deleting the copy would also release the original's SDN leases.
        var overrides = new Dictionary<string, string>(StringComparer.Ordinal)
        {
            ["storage"] = storage,
            ["unique"] = "1",
            ["onboot"] = "0",
            ["protection"] = "0",
        };
        if (type is ApiGuestType.Qemu)
        {
            // Proxmox refuses to restore a host's USB device for an API token, but accepts a SPICE port in its place.
            foreach (var key in backup.Settings.Keys.Where(key => GuestDevice.GetKind(key) is "usb"))
            {
                overrides[key] = "spice";
            }

            return overrides;
        }

        // Once rootfs is given, Proxmox creates only the listed mount points, which leaves out bind mounts.
        foreach (var volume in GetBackedUpVolumes(backup))
        {
            var options = volume
                .Options.Parts.Where(part => part.Key is not ("volume" or "size"))
                .Select(part => $"{part.Key}={part.Value}");
            var size = (int)Math.Ceiling(GetSizeGib(volume) ?? 0);
            overrides[volume.Slot] = string.Join(',', options.Prepend($"{storage}:{PlanText.FormatNumber(size)}"));
        }

        return overrides;
    }

    /// <summary>Returns the configuration changes that isolate a restored guest. Empty if it is isolated.</summary>
    public static Dictionary<string, string> GetChanges(GuestConfig config)
    {
        var changes = GuestCopies.IsolateFully(config);
        var devices = config
            .Settings.Keys.Where(key => GuestDevice.GetKind(key) is "hostpci" or "usb" or "virtiofs")
            .Concat(GuestVolume.From(config).Where(v => v.IsHostPath || v.Source == "cdrom").Select(v => v.Slot))
            .Order(StringComparer.Ordinal)
            .ToList();
        if (devices.Count > 0)
        {
            changes["delete"] = string.Join(',', devices);
        }

        return changes;
    }

    /// <summary>
    /// Returns the changes that keep the guest's data out of a backup job for all guests. A container's root disk, an EFI
    /// disk and a TPM state have no such option.
    /// </summary>
    public static Dictionary<string, string> GetBackupExclusions(GuestConfig config) =>
        GetBackedUpVolumes(config)
            .Where(volume => volume.IsDataDisk && volume.Slot is not "rootfs")
            .ToDictionary(
                volume => volume.Slot,
                volume =>
                    string.Join(
                        ',',
                        config[volume.Slot]!
                            .Split(',')
                            .Where(part => !part.StartsWith("backup=", StringComparison.Ordinal))
                            .Append("backup=0")
                    ),
                StringComparer.Ordinal
            );

    /// <summary>Returns the setting that makes it unsafe to start the guest, or null.</summary>
    public static string? FindLeak(GuestConfig config, int vmid)
    {
        // A disk that was not in the backup can still name the original's volume. Volume names contain their owner's ID.
        var foreignDisk = GuestVolume
            .From(config)
            .FirstOrDefault(v =>
                (!v.IsCdrom || v.IsCloudInit)
                && !v.Source.Contains(PlanText.FormatNumber(vmid), StringComparison.Ordinal)
            );
        return FindRootOnlySetting(config)
            ?? foreignDisk?.Slot
            ?? GetChanges(config).Select(c => c.Key == "delete" ? c.Value : c.Key).FirstOrDefault();
    }

    /// <summary>
    /// Names something that the temporary guest lacks and that can keep a sound backup from coming up, or returns null.
    /// A container boots without its mount points, but a check command may read them.
    /// </summary>
    public static string? FindMissingDependency(GuestConfig backup, ApiGuestType type, bool ranCommand)
    {
        if (backup["entrypoint"] is not (null or "/sbin/init"))
        {
            // An application container stops when its program exits, for example because it finds no database.
            return "the network";
        }

        if (
            backup
                .Boot?.Replace("order=", "", StringComparison.Ordinal)
                .Split(';')
                .All(device => GuestDevice.GetKind(device) is "net")
            is true
        )
        {
            return "the network";
        }

        var backedUp = GetBackedUpVolumes(backup).Select(volume => volume.Slot);
        var missingVolumes = GuestVolume
            .From(backup)
            .Where(v => (type is ApiGuestType.Qemu || ranCommand) && v.IsDisk)
            .Select(volume => volume.Slot)
            .Except(backedUp);
        var missingSettings = backup.Settings.Keys.Where(key =>
            GuestDevice.GetKind(key) is "hostpci" or "virtiofs"
            || (
                key.StartsWith("lxc.", StringComparison.Ordinal)
                && !key.StartsWith("lxc.cgroup", StringComparison.Ordinal)
            )
        );
        var missing = missingVolumes.Concat(missingSettings).Order(StringComparer.Ordinal).ToList();
        return missing.Count == 0 ? null : string.Join(" or ", missing);
    }
}
