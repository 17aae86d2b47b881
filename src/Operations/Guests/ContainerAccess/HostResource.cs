using System.Text;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>A folder or device of the node as a container gets it.</summary>
/// <param name="Path">The path on the node.</param>
/// <param name="MountPath">Where a folder appears in the container. Null for a device.</param>
/// <param name="IsReadOnly">Whether a folder is mounted read-only.</param>
internal sealed partial record HostResource(string Path, string? MountPath, bool IsReadOnly)
{
    public bool IsFolder => MountPath is not null;

    /// <summary>The setting's key without its number.</summary>
    public string Kind => IsFolder ? "mp" : "dev";

    /// <summary>
    /// The setting, exactly as Proxmox stores it. A replicated container accepts no folder without <c>replicate=0</c>.
    /// A device's mode applies only inside the container, whose groups may not exist until an app is installed.
    /// </summary>
    public string Value =>
        IsFolder ? $"{Path},mp={MountPath},replicate=0{(IsReadOnly ? ",ro=1" : "")}" : $"{Path},mode=0666";

    /// <exception cref="WrongStateException">The path is invalid.</exception>
    public static HostResource Create(string path, string? mountPath, bool isReadOnly)
    {
        if (!Ascii.IsValid(path))
        {
            throw StateErrors.Permanent(
                "Proxmox's pct stores a path with non-ASCII characters incorrectly. Mount the parent folder, or rename this one.",
                "host"
            );
        }

        var isValid = HostPath().IsMatch(path);
        if (mountPath is null && !(isValid && path.StartsWith("/dev/", StringComparison.Ordinal)))
        {
            throw StateErrors.Permanent("Enter a path below /dev, such as /dev/dri/renderD128.", "host");
        }

        return isValid
            ? new(path.TrimEnd('/'), mountPath, isReadOnly)
            : throw StateErrors.Permanent(
                "Enter an absolute path without commas, equals signs, backticks, backslashes or the segments . and ..",
                "host"
            );
    }

    /// <summary>Returns null if the setting is neither a bind mount nor a container's device.</summary>
    public static HostResource? Parse(string key, string value)
    {
        if (GuestVolume.From([new(key, value)]) is [{ IsMountPoint: true, IsHostPath: true } volume])
        {
            return new(volume.Source, volume.MountPath ?? "", volume.GetFlag("ro") is true);
        }

        return GuestDevice.GetKind(key) is "dev"
            ? new(PropertyString.Parse(value, "path")["path"] ?? "", null, false)
            : null;
    }

    /// <summary>The arguments with which <c>add_device</c> adds it.</summary>
    public JsonObject ToArguments() =>
        IsFolder
            ? new()
            {
                ["type"] = "bind_mount",
                ["host"] = Path,
                ["mount_path"] = MountPath,
                ["read_only"] = IsReadOnly,
            }
            : new() { ["type"] = "device_node", ["host"] = Path };

    public string Describe() => IsFolder ? $"{Path} at {MountPath}{(IsReadOnly ? ", read-only" : "")}" : Path;

    /// <summary>The effects that follow from the arguments alone.</summary>
    public static IReadOnlyList<PlanWarning> ListEffects(bool isFolder) =>
        isFolder
            ?
            [
                "A container with a bind mount cannot have snapshots, so later changes in it run without one.",
                PlanWarning.Note("The folder hides any files that the container already has in that path."),
                PlanWarning.Note(
                    "Backups leave out the folder, and only root@pam can restore them. The container cannot migrate. "
                        + "Deleting it keeps the folder."
                ),
            ]
            :
            [
                PlanWarning.Note(
                    "Every user in the container can use the device. The container starts only on a node that has it."
                ),
            ];

    // Commas and equals signs would add options to the property string, and a backtick would end a quoted command.
    [GeneratedRegex(@"\A(?:/(?!\.{1,2}(?:/|\z))[^/,=`\\\p{C}]+)+/?\z")]
    private static partial Regex HostPath();
}
