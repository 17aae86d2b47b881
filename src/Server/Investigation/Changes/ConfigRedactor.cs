using System.Collections.Frozen;
using System.Globalization;
using System.Text.RegularExpressions;
using Jarvis.Safety;
using Jarvis.Server.Platform.Callers;

namespace Jarvis.Server.Investigation.Changes;

/// <summary>
/// Decides which configuration values may be stored. It uses an allowlist, because no pattern finds every secret in a
/// command line, and storage plugins define their own options.
/// </summary>
internal static partial class ConfigRedactor
{
    // The options that have a fixed format, without their index: "net" stands for net0.
    private const string GuestOptions = """
        acpi affinity agent allow-ksm amd-sev arch audio autostart balloon bios boot bootdisk cdrom cicustom citype
        ciupgrade ciuser cmode console cores cpu cpulimit cpuunits debug dev efidisk features freeze hookscript hostname
        hostpci hotplug hugepages ide intel-tdx ipconfig ivshmem keephugepages keyboard kvm localtime machine memory meta
        migrate_downtime migrate_speed mp name nameserver net numa onboot ostype parallel protection reboot rng rootfs
        sata scsi scsihw searchdomain serial shares smp snaptime sockets spice_enhancements startdate startup swap
        tablet tags tdf template timezone tpmstate tty unprivileged unused usb vcpus vga virtio virtiofs vmgenid
        vmstatestorage watchdog lxc.apparmor.profile lxc.cap.drop lxc.cap.keep lxc.idmap lxc.mount.auto
        """;

    private const string NetworkOptions = """
        address autostart cidr families gateway link-type method mtu netmask ovs_bonds ovs_bridge ovs_ports ovs_tag
        ovs_type slaves type uplink-id
        """;

    private const string StorageOptions = """
        authsupported base blocksize bwlimit comstar_hg comstar_tg content content-dirs create-base-path create-subdirs
        data-pool datastore disable domain export fingerprint format fs-name fuse is_mountpoint iscsiprovider krbd
        lio_tpg max-protected-backups maxfiles mkdir monhost mountpoint namespace nocow nodes nowritecache path pool
        port portal preallocation prune-backups saferemove saferemove-stepsize saferemove_throughput server share shared
        skip-cert-verification smbversion snapshot-as-volume-chain sparse subdir tagged_only target thinpool type
        username vgname zfs-base-path
        """;

    /// <summary>Free text. Its length shows most edits. Raw LXC options are treated in the same way.</summary>
    private const string TextOptions = "args comments description entrypoint options ovs_options smbios sshkeys";

    private static readonly FrozenSet<string> StructuredKeys = ToSet(
        $"{GuestOptions} {NetworkOptions} {StorageOptions}"
    );
    private static readonly FrozenSet<string> TextKeys = ToSet(TextOptions);

    [GeneratedRegex(@"\A(?:bond[-_]|bridge[-_]|vlan-|vxlan-|lxc\.(?:cgroup2?|prlimit|sysctl)\.)")]
    private static partial Regex StructuredKeyPrefix { get; }

    [GeneratedRegex(
        @"\A(?:(?:(?:(?:nfs)?vers|[rw]size|timeo|retrans|nconnect|actimeo|[ug]id|(?:file|dir)_mode)=[0-9.]+"
            + @"|proto=(?:tcp|udp|rdma)|soft|hard|r[ow]|a?sync|no(?:atime|lock|serverino|brl))(?:,|\z))+\z"
    )]
    private static partial Regex CommonMountOptions { get; }

    [GeneratedRegex(@"\A/\S* +\S+ +none +(?:(?:r?bind|optional|r[ow]|create=(?:dir|file)),?)+(?: +[0-9]){0,2}\z")]
    private static partial Regex BindMount { get; }

    public static string Redact(string key, string value)
    {
        var name = key.TrimEnd("0123456789".ToCharArray());
        if (SecretRedactor.IsSecretName(name))
        {
            return SecretRedactor.Blank;
        }

        if (IsStructured(name, value))
        {
            return ViewerRedactor.Redact(value);
        }

        return TextKeys.Contains(name) || name.StartsWith("lxc.", StringComparison.Ordinal)
            ? string.Create(CultureInfo.InvariantCulture, $"[redacted, length {value.Length}]")
            : SecretRedactor.Blank;
    }

    private static bool IsStructured(string name, string value) =>
        name switch
        {
            "options" => CommonMountOptions.IsMatch(value),
            "lxc.mount.entry" => BindMount.IsMatch(value),
            _ => value is "0" or "1" || StructuredKeys.Contains(name) || StructuredKeyPrefix.IsMatch(name),
        };

    private static FrozenSet<string> ToSet(string names) =>
        names.Split([' ', '\r', '\n'], StringSplitOptions.RemoveEmptyEntries).ToFrozenSet(StringComparer.Ordinal);
}
