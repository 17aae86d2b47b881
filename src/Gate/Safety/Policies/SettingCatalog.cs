using System.Collections.Frozen;
using System.Text.RegularExpressions;

namespace Jarvis.Safety;

/// <summary>What the value of a Proxmox setting can contain.</summary>
internal enum SettingKind
{
    /// <summary>A secret, or a setting that is not known to be harmless.</summary>
    Secret,

    /// <summary>A value with a fixed format.</summary>
    Structured,

    /// <summary>Text for people, such as notes.</summary>
    Text,

    /// <summary>A program and its arguments.</summary>
    Command,

    /// <summary>Arguments for QEMU.</summary>
    QemuArguments,

    /// <summary>Environment variables.</summary>
    Environment,

    /// <summary>SMBIOS fields, which can pass credentials to the guest.</summary>
    Smbios,

    /// <summary>A list of options in any format, such as mount options.</summary>
    Options,
}

/// <summary>
/// Classifies Proxmox settings for <see cref="SecretRedactor"/>. It is an allowlist, because no pattern finds every
/// secret in a command line, and storage plugins define their own options.
/// </summary>
internal static partial class SettingCatalog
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

    private const string RuntimeOptions =
        "digest lock parent running-nets-host-mtu runningcpu runningmachine snapstate vmstate";

    private const string TextOptions = """
        comments description sshkeys lxc.init.cwd lxc.init.gid lxc.init.groups lxc.init.uid lxc.signal.halt
        lxc.signal.reboot lxc.signal.stop
        """;

    private const string HarmlessVariables = """
        DEBIAN_FRONTEND GID HOME HOSTNAME LANG LANGUAGE LC_ALL LD_LIBRARY_PATH LOG_LEVEL NODE_ENV
        NVIDIA_DRIVER_CAPABILITIES NVIDIA_VISIBLE_DEVICES PATH PGDATA PGID PORT PUID SHELL TERM TZ UID UMASK
        """;

    private static readonly FrozenSet<string> StructuredKeys = ToSet(
        $"{GuestOptions} {RuntimeOptions} {NetworkOptions} {StorageOptions}"
    );
    private static readonly FrozenSet<string> TextKeys = ToSet(TextOptions);
    private static readonly FrozenSet<string> HarmlessVariableNames = ToSet(HarmlessVariables);

    [GeneratedRegex(@"\A(?:bond[-_]|bridge[-_]|vlan-|vxlan-|lxc\.(?:cgroup2?|prlimit|sysctl)\.)")]
    private static partial Regex StructuredKeyPrefix { get; }

    [GeneratedRegex(
        @"\A(?:(?:(?:(?:nfs)?vers|[rw]size|timeo|retrans|nconnect|actimeo|[ug]id|(?:file|dir)_mode)=[0-9.]+"
            + @"|proto=(?:tcp|udp|rdma)|soft|hard|r[ow]|a?sync|no(?:atime|lock|serverino|brl))(?:,|\z))+\z"
    )]
    private static partial Regex CommonMountOptions { get; }

    [GeneratedRegex(@"\A/\S* +\S+ +none +(?:(?:r?bind|optional|r[ow]|create=(?:dir|file)),?)+(?: +[0-9]){0,2}\z")]
    private static partial Regex BindMount { get; }

    [GeneratedRegex(@"\A[\w./:,+\-]*\z")]
    private static partial Regex PlainValue { get; }

    public static SettingKind Classify(string key, string value)
    {
        var name = key.TrimEnd("0123456789".ToCharArray());
        return name switch
        {
            _ when SecretRedactor.IsSecretName(name) => SettingKind.Secret,
            _ when IsStructured(name, value) => SettingKind.Structured,
            _ when TextKeys.Contains(name) => SettingKind.Text,
            "args" => SettingKind.QemuArguments,
            "smbios" => SettingKind.Smbios,
            "entrypoint" or "lxc.init.cmd" or "lxc.execute.cmd" => SettingKind.Command,
            _ when name.StartsWith("lxc.hook.", StringComparison.Ordinal) => SettingKind.Command,
            "env" or "lxc.environment" or "lxc.environment.runtime" or "lxc.environment.hooks" =>
                SettingKind.Environment,
            "options" or "ovs_options" => SettingKind.Options,
            _ when name.StartsWith("lxc.", StringComparison.Ordinal) => SettingKind.Options,
            _ => SettingKind.Secret,
        };
    }

    /// <summary>The value is checked too, because variables run together in text that has lost its separators.</summary>
    public static bool IsHarmlessVariable(string name, string value) =>
        (HarmlessVariableNames.Contains(name) || name.EndsWith("_VERSION", StringComparison.Ordinal))
        && PlainValue.IsMatch(value);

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
