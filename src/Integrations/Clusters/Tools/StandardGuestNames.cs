using System.Text.RegularExpressions;

namespace Jarvis.Integrations.Clusters;

/// <summary>
/// Recognizes the default names of network interfaces, mount points and file system types. A guest can choose these
/// names freely, so any other name is untrusted text.
/// </summary>
internal static partial class StandardGuestNames
{
    private static readonly string[] MountPoints =
    [
        "/",
        "/boot",
        "/boot/efi",
        "/data",
        "/efi",
        "/home",
        "/mnt",
        "/mnt/data",
        "/opt",
        "/srv",
        "/tmp",
        "/usr",
        "/var",
        "/var/lib/docker",
        "/var/log",
    ];

    private static readonly string[] FileSystemTypes =
    [
        "btrfs",
        "exfat",
        "ext2",
        "ext3",
        "ext4",
        "f2fs",
        "fat32",
        "ntfs",
        "refs",
        "ufs",
        "vfat",
        "xfs",
        "zfs",
    ];

    public static bool IsInterface(string? name) => name is not null && InterfaceName().IsMatch(name);

    public static bool IsFileSystem(string mountPoint, string? type) =>
        (mountPoint is [>= 'A' and <= 'Z', ':', '\\'] || MountPoints.Contains(mountPoint, StringComparer.Ordinal))
        && (type is null || FileSystemTypes.Contains(type, StringComparer.OrdinalIgnoreCase));

    [GeneratedRegex(
        @"\A(?:(?:eth|eno|ens|vtnet|bond|br|docker|tun|tap|wg|tailscale)[0-9]{1,3}|enp[0-9]{1,3}s[0-9]{1,3}"
            + @"|br-[0-9a-f]{12}|veth[0-9a-f]{7}|Ethernet(?: [0-9]{1,2})?)\z"
    )]
    private static partial Regex InterfaceName();
}
