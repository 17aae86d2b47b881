using Jarvis.Simulator.Engine;

namespace Jarvis.Simulator.Access;

/// <summary>The settings that only root@pam may use. Not even a token of root may.</summary>
internal static class RootOnlySettings
{
    private static readonly string[] BackupOptions = ["tmpdir", "dumpdir", "script", "job-id"];

    /// <param name="principal">The caller.</param>
    /// <param name="kind">The type of the guest.</param>
    /// <param name="current">The guest's settings. For a new guest, only <c>unprivileged</c>.</param>
    /// <param name="key">The setting.</param>
    /// <param name="value">The new value, or null to delete the setting.</param>
    public static void RequireForChange(
        Principal principal,
        GuestKind kind,
        IReadOnlyDictionary<string, string> current,
        string key,
        string? value
    )
    {
        if (principal.IsRoot)
        {
            return;
        }

        if (kind == GuestKind.Lxc)
        {
            if (FindContainerRefusal(current, key, value) is { } reason)
            {
                throw new PveException(403, $"Permission check failed ({reason})");
            }

            return;
        }

        var refusal = GetBaseName(key) switch
        {
            "args"
            or "hookscript"
            or "ivshmem"
            or "parallel"
            or "affinity"
            or "hugepages"
            or "arch"
            or "spice_enhancements" => $"only root can set '{key}' config",
            "serial" when (value ?? "socket") != "socket" || current.GetValueOrDefault(key, "socket") != "socket" =>
                $"only root can modify '{key}' config for real devices",
            _ when IsHostPath(key, value) => "Only root can pass arbitrary filesystem paths.",
            _ => FindDeviceRefusal(key, value) ?? FindDeviceRefusal(key, current.GetValueOrDefault(key)),
        };
        if (refusal is not null)
        {
            throw PveException.Failed(refusal);
        }
    }

    /// <summary>Since version 8, cloning or restoring a VM checks its PCI and USB devices.</summary>
    public static void RequireForCopy(
        Principal principal,
        int majorVersion,
        IEnumerable<KeyValuePair<string, string>> config
    )
    {
        var refusal = config.Select(s => FindDeviceRefusal(s.Key, s.Value)).FirstOrDefault(text => text is not null);
        if (!principal.IsRoot && majorVersion >= 8 && refusal is not null)
        {
            throw PveException.Failed(refusal);
        }
    }

    /// <summary>Checks a restore that takes a container's mount points from the backup.</summary>
    public static void RequireForMountPoints(Principal principal, VirtualGuestConfig saved)
    {
        if (!principal.IsRoot && saved.Disks().FirstOrDefault(disk => disk.IsHostPath) is { } mount)
        {
            throw PveException.Failed($"restoring '{mount.Slot}' to bind mount is only possible for root");
        }
    }

    public static void RequireForBackup(Principal principal, IEnumerable<string> options)
    {
        if (!principal.IsRoot && options.FirstOrDefault(BackupOptions.Contains) is { } option)
        {
            throw PveException.InvalidParameter(option, "Only root may set this option.");
        }
    }

    private static string? FindContainerRefusal(
        IReadOnlyDictionary<string, string> current,
        string key,
        string? value
    ) =>
        GetBaseName(key) switch
        {
            "dev" => "configuring device passthrough is only allowed for root@pam",
            "hookscript" => "changing the hookscript is only allowed for root@pam",
            "features" when current.GetValueOrDefault("unprivileged") != "1" =>
                "changing feature flags for privileged container is only allowed for root@pam",
            "features" when !GetOtherFeatures(value).SetEquals(GetOtherFeatures(current.GetValueOrDefault(key))) =>
                "changing feature flags (except nesting) is only allowed for root@pam",
            _ when IsHostPath(key, value) => "mount point type bind is only allowed for root@pam",
            _ => null,
        };

    private static string? FindDeviceRefusal(string key, string? value)
    {
        if (value is null || value.Contains("mapping=", StringComparison.Ordinal))
        {
            return null;
        }

        return GetBaseName(key) switch
        {
            "hostpci" => $"only root can set '{key}' config for non-mapped devices",
            "usb" when !value.Contains("spice", StringComparison.OrdinalIgnoreCase) =>
                $"only root can set '{key}' config for real devices",
            _ => null,
        };
    }

    private static HashSet<string> GetOtherFeatures(string? features) =>
        [
            .. (features ?? "")
                .Split(',', StringSplitOptions.RemoveEmptyEntries)
                .Where(f => !f.StartsWith("nesting=", StringComparison.Ordinal)),
        ];

    private static bool IsHostPath(string key, string? value) =>
        value is not null && VirtualGuestDisk.Parse(key, value) is { IsHostPath: true };

    private static string GetBaseName(string key) => key.TrimEnd('0', '1', '2', '3', '4', '5', '6', '7', '8', '9');
}
