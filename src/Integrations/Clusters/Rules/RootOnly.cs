using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;
using Jarvis.Safety;

namespace Jarvis.Integrations.Clusters;

/// <summary>
/// What Proxmox allows only the user root@pam, and no API token: not even a token of root@pam with every privilege.
/// Plans ask here, so that they refuse beforehand and give the command to run on the node. Removing a guest's lock
/// always needs root.
/// </summary>
internal static class RootOnly
{
    /// <summary>Settings that only root may set or remove, whatever their value.</summary>
    private static readonly string[] Settings = ["args", "hookscript", "ivshmem", "vmstate", "lxc"];

    /// <summary>The features of a container that Jarvis's root program changes.</summary>
    private static readonly string[] RootProgramFeatures = ["nesting", "keyctl", "fuse"];

    /// <summary>The vzdump options that name a program or folder on the node.</summary>
    private static readonly string[] BackupOptions = ["dumpdir", "script", "tmpdir"];

    /// <summary>Returns a refusal that goes on: "only root@pam may … Run this as root on pve1: `…`."</summary>
    /// <param name="lead">The start of the message, such as "Cannot change web (101):".</param>
    /// <param name="action">Completes "only root@pam may".</param>
    /// <param name="node">Where to run the command.</param>
    /// <param name="command">The program and its arguments.</param>
    /// <param name="argument">The tool's argument that causes the refusal.</param>
    /// <param name="warning">Sentences that follow the command.</param>
    public static WrongStateException Refuse(
        string lead,
        string action,
        string node,
        IEnumerable<string> command,
        string? argument = null,
        string? warning = null
    )
    {
        var line = ShellWords.Join(command);
        var message =
            $"{lead} only root@pam may {action}, and an API token may not. "
            + $"Run this as root on {node}: `{line}`. {warning}".TrimEnd();
        WrongStateException refusal = argument is null ? new(message) : new(message, argument);
        return refusal.WithFixCommands([line]);
    }

    /// <summary>From version 8, a PCI or USB device without a resource mapping prevents cloning and restoring a VM.</summary>
    public static GuestDevice? FindDeviceThatPreventsCopy(
        IReadOnlyDictionary<string, string> settings,
        string? nodeVersion
    ) =>
        nodeVersion is ['6' or '7', '.', ..]
            ? null
            : GuestDevice.From(settings).FirstOrDefault(d => d is { Kind: "hostpci" or "usb", Address: not null });

    /// <summary>A bind mount or device mount prevents restoring a container with its own mount points.</summary>
    public static GuestVolume? FindMountThatPreventsRestore(IEnumerable<GuestVolume> volumes) =>
        volumes.FirstOrDefault(volume => volume.IsHostPath);

    /// <summary>Returns the raw LXC settings, which a restore by an API token leaves out.</summary>
    public static List<string> FindSettingsLostInRestore(IEnumerable<string> keys) =>
        [.. keys.Where(key => key.StartsWith("lxc.", StringComparison.Ordinal)).Order(StringComparer.Ordinal)];

    /// <summary>Returns the settings that reach outside the guest and that an API token cannot remove.</summary>
    public static IEnumerable<string> FindUnremovableSettings(IReadOnlyDictionary<string, string> settings) =>
        GuestDevice
            .From(settings)
            .Where(device => device.Address is not null)
            .Select(device => device.Key)
            .Concat(settings.Keys.Intersect(Settings, StringComparer.Ordinal))
            .Order(StringComparer.Ordinal);

    /// <summary>Changing any option of a drive sends its source again, and only root may send a host path.</summary>
    public static bool PreventsDriveChange(string source) => source.StartsWith('/');

    /// <summary>Returns what only root@pam may do in a change of one setting, to complete <see cref="Refuse"/>; otherwise null.</summary>
    /// <param name="isVm">Whether the guest is a VM.</param>
    /// <param name="current">The guest's settings.</param>
    /// <param name="key">The setting.</param>
    /// <param name="value">The new value, or null to remove the setting.</param>
    public static string? FindRestrictedChange(
        bool isVm,
        IReadOnlyDictionary<string, string> current,
        string key,
        string? value
    )
    {
        var before = current.GetValueOrDefault(key);
        if (value is not null && GuestVolume.From([new(key, value)]) is [var volume])
        {
            var action = isVm ? "change a disk that is a device or file of the node" : "add or change a bind mount";
            return PreventsDriveChange(volume.Source) ? action : null;
        }

        return GuestDevice.GetKind(key) switch
        {
            "usb" or "hostpci" when HasAddress(key, value) || HasAddress(key, before) =>
                "add or remove a device without a resource mapping",
            "dev" => "add or remove a container's device",
            "features" when current.GetValueOrDefault("unprivileged") != "1" =>
                "change the features of a privileged container",
            "features" when ChangesOtherFeatures(before, value, "nesting") => "change a feature other than nesting",
            _ => null,
        };
    }

    /// <summary>Whether the root program for containers can make a change that <see cref="FindRestrictedChange"/> reports.</summary>
    public static bool HasRootProgram(IReadOnlyDictionary<string, string> current, string key, string? value) =>
        current.GetValueOrDefault("unprivileged") == "1"
        && GuestDevice.GetKind(key) switch
        {
            "mp" or "dev" => true,
            "features" => !ChangesOtherFeatures(current.GetValueOrDefault(key), value, RootProgramFeatures),
            _ => false,
        };

    /// <summary>Returns an option that prevents starting a backup with a job's options.</summary>
    public static string? FindOptionThatPreventsRun(IEnumerable<string> options) =>
        options.FirstOrDefault(BackupOptions.Contains);

    public static bool PreventsJobRun(BackupJob job) => (job.DumpDir ?? job.Script ?? job.TmpDir) is not null;

    /// <summary>A job with a folder as its target cannot be edited at all. Other root-only options only have to stay.</summary>
    public static bool PreventsJobChange(string? dumpDir) => !string.IsNullOrEmpty(dumpDir);

    private static bool HasAddress(string key, string? value) =>
        value is not null && GuestDevice.From([new(key, value)]).Any(device => device.Address is not null);

    private static bool ChangesOtherFeatures(string? before, string? after, params string[] ignored)
    {
        return !GetOthers(before).SetEquals(GetOthers(after));

        HashSet<KeyValuePair<string, string>> GetOthers(string? features) =>
            [.. PropertyString.Parse(features ?? "", "").Parts.Where(feature => !ignored.Contains(feature.Key))];
    }
}
