namespace Jarvis.Integrations.Hosts;

/// <summary>
/// The command that archives a node's configuration. Its <c>sudo</c> rule allows exactly these arguments, so they must
/// not contain wildcards, spaces or characters that sudoers escapes. After a change, nodes need the setup command again.
/// </summary>
internal static class HostConfigCommand
{
    /// <summary>The size limit of the compressed archive.</summary>
    [Limit("Compressed size of a host configuration backup")]
    public const int MaxArchiveMib = 4;

    private static readonly string[] Paths =
    [
        "etc/pve",
        "etc/corosync/corosync.conf",
        "etc/vzdump.conf",
        // Network
        "etc/hostname",
        "etc/hosts",
        "etc/resolv.conf",
        "etc/network",
        "etc/systemd/network",
        "usr/local/lib/systemd/network",
        "etc/udev/rules.d",
        "etc/sysctl.conf",
        "etc/sysctl.d",
        // Storage
        "etc/fstab",
        "etc/crypttab",
        "etc/lvm/lvm.conf",
        "etc/multipath.conf",
        "etc/multipath",
        "etc/iscsi/initiatorname.iscsi",
        "etc/zfs/vdev_id.conf",
        // Boot
        "etc/default/grub",
        "etc/default/grub.d",
        "etc/kernel/cmdline",
        "etc/kernel/proxmox-boot-uuids",
        "etc/kernel/proxmox-boot-pin",
        "etc/modules",
        "etc/modules-load.d",
        "etc/modprobe.d",
        "etc/initramfs-tools/modules",
    ];

    /// <summary>Secrets that never leave the node. Each matches the end of a path.</summary>
    private static readonly string[] Secrets =
    [
        "priv",
        "pve-www.key",
        "pve-ssl.key",
        "pveproxy-ssl.key",
        "ceph.client.crash.keyring",
    ];

    /// <summary>Status files, which would make every backup a new version.</summary>
    private static readonly string[] StatusFiles =
    [
        ".clusterlog",
        ".debug",
        ".members",
        ".rrd",
        ".version",
        ".vmlist",
        "authkey.pub",
        "authkey.pub.old",
        "crm_commands",
        "lrm_status",
        "manager_status",
        "etc/network/run",
    ];

    private static readonly string[] Arguments =
    [
        "--ignore-failed-read",
        "--hard-dereference",
        .. Secrets.Concat(StatusFiles).SelectMany(name => new[] { "--exclude", name }),
        "-czf",
        "-",
        "-C",
        "/",
        .. Paths,
    ];

    public static string SudoRule => $"/usr/bin/tar {string.Join(' ', Arguments)}";

    /// <summary>The command prints the archive in Base64.</summary>
    public static RemoteCommand Create(SshHost host)
    {
        // Only tar runs as root, not the shell.
        string[] sudo = host.IsRoot ? [] : ["sudo", "-n", "--"];
        return new(["bash", "-o", "pipefail", "-c", "\"$@\" | base64 -w0", "bash", .. sudo, "tar", .. Arguments])
        {
            Timeout = TimeSpan.FromSeconds(60),
            MaxOutputBytes = (MaxArchiveMib << 20) / 3 * 4,
        };
    }
}
