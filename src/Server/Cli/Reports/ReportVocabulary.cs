using System.Collections.Frozen;

namespace Jarvis.Server.Cli;

/// <summary>The field names and constant values of the Proxmox API that a report may contain.</summary>
internal static class ReportVocabulary
{
    /// <summary>Fields that hold a number, a flag or further fields.</summary>
    public static readonly FrozenSet<string> NumericFields = Parse(
        """
        acpi active agent all alloc arcsize attributes avail available balloon boot-info bytes_avail bytes_total
        bytes_used cgroup-mode checks children cksum cores count cpu cpuinfo cpulimit cpus cpuunits ctime
        current-kernel dedup degraded_ratio disable disk diskread diskwrite duration enabled endtime fail_count
        failback frag free freemem gpt guest ha hvm in iowait ksm kvm last_sync last_try loadavg local localtime
        managed max_relocate max_restart maxcpu maxdisk maxmem maxswap mem memavailable memhost memory memtotal
        memused mhz mounted muted n netin netout next-run next_sync nodeid nodelist nofailback normalized notafter
        notbefore num_in_osds num_osds num_pgs num_up_osds numa onboot online osdid osdmap percent_used pgmap
        pgs_by_state pid pressurecpufull pressurecpusome pressureiofull pressureiosome pressurememoryfull
        pressurememorysome protected protection pstart quorate quorum_votes rate read read_bytes_sec
        recovering_bytes_per_sec repeat-missed restricted result root rootfs roottotal rootused rpm running saved
        secureboot shared size snaptime sockets strict summary swap swaptotal swapused template threshold time
        timestamp total total-bytes total_space unprivileged uptime used used-bytes used_fraction value vcpus
        verification vmstate wait wearout worst write write_bytes_sec
        Enabled autostart enable entries expire files keep-all keep-daily keep-hourly keep-last keep-monthly keep-weekly
        keep-yearly lv_size maxfiles metadata_size metadata_used min_size privsep propagate public-key-bits repositories
        standard-repos tfa-locked-until tokens totp-locked
        """
    );

    /// <summary>Fields that hold constants from <see cref="Words"/>, or a message.</summary>
    public static readonly FrozenSet<string> TextFields = Parse(
        """
        Algorithm Arch CurrentState Model Origin Priority State active-state affinity arch armed-state bios compress
        content crm_state device_class error errors exitstatus fail flags format hastate health issuer level lock
        machine message mode msg network-type ostype plugintype qmpstatus request_state scan scsihw severity
        snapstate state state_name status subtype sysname t type unit-state handle policy_in public-key-type realm-type
        """
    );

    /// <summary>The options of disks, network devices and other guest settings that are kept.</summary>
    public static readonly FrozenSet<string> Options = Parse(
        """
        aio backup cache cputype current discard down enabled firewall format fuse iothread ip ip6 keep-all keep-daily
        keep-hourly keep-last keep-monthly keep-weekly keep-yearly keyctl link_down media model mtu nesting order pcie
        replicate ro shared size ssd tag type up
        """
    );

    /// <summary>The options of a network device whose value is its MAC address.</summary>
    public static readonly FrozenSet<string> MacOptions = Parse("e1000 e1000e hwaddr macaddr rtl8139 virtio vmxnet3");

    public static readonly FrozenSet<string> Services = Parse(
        """
        chrony corosync cron ksmtuned lxcfs networking postfix proxmox-firewall pve-cluster pve-firewall pve-ha-crm
        pve-ha-lrm pve-lxc-syscalld pvedaemon pvefw-logger pveproxy pvescheduler pvestatd qmeventd spiceproxy sshd
        syslog systemd-journald systemd-timesyncd
        """
    );

    public static readonly FrozenSet<string> Words = Parse(
        """
        access cluster lxc mapping network node nodes openvz pool qemu sdn storage vms vm ct zone fabric
        online offline unknown running stopped paused suspended suspending prelaunch inmigrate postmigrate
        finish-migrate save-vm restore-vm shutdown debug io-error internal-error guest-panicked watchdog
        available unavailable ok OK failed none pending error RUNNING N/A -
        backup clone create copy destroyed disk fstrim migrate mounted rollback snapshot snapshot-delete prepare delete
        started disabled enabled ignored queued fence freeze recovery relocate request_start request_start_balance
        request_stop quorum master lrm service fencing armed standby disarming disarmed
        node-affinity resource-affinity positive negative
        dir lvm lvmthin zfs zfspool nfs cifs pbs rbd cephfs iscsi iscsidirect glusterfs btrfs esxi
        images rootdir iso vztmpl snippets import raw qcow2 vmdk subvol pbs-vm pbs-ct tgz tar tar.gz tar.lzo tar.zst
        tar.xz tar.bz2 txz tzst vma vma.gz vma.lzo vma.zst vzdump local suspend stop zstd gzip lzo
        active inactive activating deactivating reloading dead exited masked static not-found indirect alias generated
        ONLINE DEGRADED FAULTED OFFLINE UNAVAIL REMOVED SUSPENDED AVAIL INUSE PASSED FAILED FAILED! UNKNOWN
        FAILING_NOW In_the_past hdd ssd nvme usb ata text ZFS LVM partitions
        HEALTH_OK HEALTH_WARN HEALTH_ERR up down osd host root noout noin nodown noup norebalance norecover nobackfill
        noscrub nodeep-scrub sortbitwise recovery_deletes purged_snapdirs pglog_hardlimit clean degraded undersized
        peering peered remapped recovering backfilling backfill_wait recovery_wait scrubbing deep stale inconsistent
        Connected Disconnected Net Fifty-Fifty LMS Debian Proxmox Installed required important standard optional extra
        ext2 ext3 ext4 xfs vfat ntfs NTFS FAT32 ReFS squashfs erofs iso9660 udf CDFS UDF tmpfs overlay ufs
        Linux x86_64 amd64 arm64 i386 all efi legacy-bios seabios ovmf q35 pc kvm64 x86-64-v2-AES x86-64-v3
        l24 l26 other win7 win8 win10 win11 debian ubuntu alpine centos fedora archlinux unmanaged
        virtio-scsi-pci virtio-scsi-single lsi cdrom on ignore writeback writethrough directsync unsafe io_uring native
        threads dhcp auto manual veth socket virtio isa spice off yes no true false
        aarch64 qemu64 wxp w2k w2k3 w2k8 wvista secure insecure ACCEPT DROP REJECT rsaEncryption id-ecPublicKey
        user group token pam pve ldap ad openid totp webauthn u2f yubico bond bridge eth vlan OVSBridge OVSBond OVSPort
        enterprise no-subscription test new notfound invalid expired
        """
    );

    private static FrozenSet<string> Parse(string words) =>
        words.Split([' ', '\r', '\n'], StringSplitOptions.RemoveEmptyEntries).ToFrozenSet(StringComparer.Ordinal);
}
