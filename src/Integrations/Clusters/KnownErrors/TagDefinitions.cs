namespace Jarvis.Integrations.Clusters;

/// <summary>The lines that get a tag. The named groups of all patterns become the values of <see cref="LogTags"/>.</summary>
internal sealed record TagDefinition(LogTag Tag)
{
    /// <summary>The IDs of the built-in known errors whose lines get the tag.</summary>
    public IReadOnlyList<string> Errors { get; init; } = [];

    /// <summary>
    /// Patterns for lines that no known error matches. A journal line is matched as <c>program: message</c>. Every
    /// alternative needs a literal text, by which most lines are ruled out without running the pattern.
    /// </summary>
    public IReadOnlyList<string> Patterns { get; init; } = [];

    /// <summary>Applies to <see cref="Patterns"/>. Known errors always ignore case.</summary>
    public bool IgnoreCase { get; init; }
}

internal static class TagDefinitions
{
    private const string Vmid = "(?<vmid>[0-9]{3,9})";
    private const string PowerCommand = @"\b(?:reboot|poweroff|halt|shutdown)\b";
    private const string PowerRequest =
        @"^systemd[\w-]*: .*(?:reboot|power.?off|halt|shutdown|kexec).* requested from client ";
    private const string GuestPort = @"port \d+\((?<device>(?:tap|veth|fwpr)\d+[ip]0)\)";
    private const string ZfsScan = "class=(?<scan>scrub|resilver)_";

    private static readonly TagDefinition[] Processes =
    [
        new(LogTag.GuestStarted) { Patterns = [$@"^systemd: Started (?:{Vmid}\.scope|pve-container@{Vmid}\.service)"] },
        new(LogTag.GuestStopped)
        {
            Patterns =
            [
                $@"^systemd: {Vmid}\.scope: (?:Deactivated|Succeeded|Failed|Consumed)",
                $@"^systemd: pve-container@{Vmid}\.service: (?:Deactivated|Succeeded|Main process exited|Failed)",
            ],
        },
        new(LogTag.GuestResource)
        {
            Patterns =
            [
                $@"(?:task_memcg=|Task in )/(?:qemu\.slice|lxc|lxc\.monitor)/{Vmid}",
                $@"^systemd: {Vmid}\.scope: |pve-container@{Vmid}\.service: ",
                $@"container {Vmid} died|\b(?:tap|veth){Vmid}i\d|cleanup for {Vmid}",
            ],
        },
        new(LogTag.GuestProcess)
        {
            Patterns =
            [
                @"^(?:QEMU|kvm|lxc-start): |QEMU (?:exited|terminated)| in qemu-system",
                @"\((?:kvm|qemu[\w-]*|systemd|init|lxc-start)\)|(?:kvm|KVM|qemu[\w-]*|lxc-start)\[\d+\]",
            ],
        },
        new(LogTag.OutOfMemoryKill)
        {
            Errors = ["oom-node", "oom-node-vm", "oom-container-limit"],
            Patterns =
            [
                @"^kernel: oom-kill:(?:.*,pid=(?<pid>\d+),)?|^kernel: Task in \S+ killed",
                "killed by the OOM killer|result 'oom-kill'",
            ],
        },
        new(LogTag.NodeOutOfMemory) { Errors = ["oom-node", "oom-node-vm"] },
        new(LogTag.MemoryLimitReached)
        {
            Errors = ["oom-container-limit"],
            Patterns = ["CONSTRAINT_MEMCG|as a result of limit|^kernel: Memory cgroup "],
        },
        new(LogTag.ProcessCrash)
        {
            Errors = ["qemu-crashed", "kvm-entry-failed", "program-crashes"],
            Patterns =
            [
                "^kernel: traps: |[Aa]ssertion .*failed|died with signal",
                "dumped core|result 'core-dump'|code=dumped",
            ],
        },
        new(LogTag.AbnormalExit)
        {
            Patterns = ["Main process exited, code=killed|QEMU.{0,200}(?:exited|terminated) (?:with|on)"],
        },
        new(LogTag.KvmError) { Errors = ["kvm-entry-failed"] },
        new(LogTag.StatusDaemonStarted) { Patterns = [@"^systemd: Started (?:pvestatd\.service|PVE Status Daemon)"] },
        new(LogTag.StatusDaemonStopped) { Patterns = [@"^systemd: Stopped (?:pvestatd\.service|PVE Status Daemon)"] },
        new(LogTag.StatusDaemonFailed)
        {
            Errors = ["statistics-daemon-crashed"],
            Patterns = [@"^systemd: pvestatd\.service: (?:Main process|Failed)"],
        },
    ];

    private static readonly TagDefinition[] Boots =
    [
        new(LogTag.KernelStarted) { Patterns = ["^kernel: Linux version "] },
        new(LogTag.KernelCrash)
        {
            Errors = ["kernel-panic", "kernel-oops", "cpu-lockup", "zfs-panic"],
            Patterns = ["^kernel: Oops|^kernel: general protection fault|^kernel: PANIC|Fatal machine check"],
        },
        new(LogTag.CrashDump) { Patterns = [@": PStore dmesg-\S+ moved to|saved vmcore|saved dmesg"] },
        new(LogTag.UncleanBoot)
        {
            Patterns = ["uncleanly shut down|Error records from previous boot|Previous system reset reason"],
        },
        new(LogTag.HardwareError) { Patterns = ["^kernel: .*Hardware Error"] },
        new(LogTag.KernelWatchdog) { Patterns = ["^kernel: watchdog: "] },
        new(LogTag.Shutdown)
        {
            Patterns = ["^systemd-shutdown: |^systemd-logind: System is (?:rebooting|powering down|halting)"],
        },
        new(LogTag.ShutdownTarget)
        {
            Patterns =
            [
                "^systemd: Reached target .*(?:Shutdown|Reboot|Power.Off|Halt)",
                @"^systemd: Stopped target .*Multi-User|^systemd: Shutting down\.",
            ],
        },
        new(LogTag.PowerOff) { Patterns = ["powering down|halting|Power.Off"] },
        new(LogTag.JournalStopped) { Patterns = ["^[^:]+: Journal stopped$"] },
        new(LogTag.ShutdownByTemperature)
        {
            Errors = ["thermal-shutdown"],
            Patterns = ["^kernel: .*HARDWARE PROTECTION shutdown"],
        },
        new(LogTag.ShutdownByUps)
        {
            Patterns = ["^(?:upsmon|nut-monitor|apcupsd|pwrstatd): .*shutdown"],
            IgnoreCase = true,
        },
        new(LogTag.ShutdownByPowerButton) { Patterns = ["^systemd-logind: Power key pressed"] },
        new(LogTag.ShutdownByConsole) { Patterns = ["^systemd: .*(?:Received SIGINT|Ctrl-Alt-Del)"] },
        new(LogTag.ShutdownByUnattendedUpgrade)
        {
            Patterns = [@"^unattended-upgr\w*: .*rebooting|^systemd[\w-]*: .* requested from .*apt-daily-upgrade"],
        },
        new(LogTag.ShutdownByApiUser)
        {
            Patterns = [@"^pvedaemon: <(?<user>[\w.@!-]{1,64})> (?:reboot requested|shutdown requested)"],
        },
        new(LogTag.ShutdownBySudo)
        {
            Patterns = [@"^sudo: +(?<user>[\w.@-]{1,64}) : .*COMMAND=\S*?(?:systemctl )?" + PowerCommand],
        },
        new(LogTag.ShutdownByCron) { Patterns = [@"^CRON: \((?<user>[\w.-]{1,64})\) CMD .*" + PowerCommand] },
        new(LogTag.ShutdownByProxmox) { Patterns = [PowerRequest + @".*unit pvedaemon\.service"], IgnoreCase = true },
        new(LogTag.ShutdownBySession) { Patterns = [PowerRequest + ".*unit session-"], IgnoreCase = true },
    ];

    private static readonly TagDefinition[] ClusterAndHa =
    [
        new(LogTag.HaLockLost)
        {
            Errors = ["ha-lock-lost"],
            Patterns = ["=> lost_(?:agent|manager)_lock|watchdog expired"],
        },
        new(LogTag.HaLockRegained)
        {
            Patterns = ["lost_(?:agent|manager)_lock => active|watchdog was updated before expiring"],
        },
        new(LogTag.NodeFenced)
        {
            Patterns =
            [
                "^pve-ha-crm: .*got agent lock for node '(?<node>[^']+)'",
                @"^pve-ha-crm: .*node '(?<node>[^']+)': state changed from '\w+' => 'fence'",
                $@"^pve-ha-crm: .*recover(?:ing)? service '\w+:{Vmid}' (?:from|to previous failed and) fenced node '(?<node>[^']+)'",
            ],
        },
        new(LogTag.ClusterLinkLost)
        {
            Errors = ["quorum-lost", "corosync-token-timeout", "nic-link-down"],
            Patterns = ["has no active links|non-primary component"],
        },
    ];

    private static readonly TagDefinition[] Disks =
    [
        new(LogTag.DiskError)
        {
            Errors =
            [
                "disk-medium-error",
                "disk-medium-error-unnamed",
                "disk-hardware-error",
                "sata-command-failed",
                "nvme-controller-down",
                "zfs-device-errors",
                "zfs-device-faulted",
                "zfs-pool-suspended",
                "raid-disk-failed",
            ],
            // The known errors leave out failed discards and harmless timeouts, which must not raise an alert.
            Patterns =
            [
                @"(?:I/O|target|offline|timeout) error, dev (?:sd[a-z]|nvme\d)|Sense Key : (?:Medium|Hardware) Error",
                @"^kernel: ata[\d.]+: disabled\b|^kernel: nvme nvme\d+: (?:Removing after|Device not ready|I/O .*timeout)",
            ],
        },
        new(LogTag.SmartWarning) { Errors = ["disk-pending-sectors", "disk-smart-failed"] },
        new(LogTag.ScanStarted) { Patterns = [ZfsScan + "(?:start|resume) pool='(?<pool>[^']+)'"] },
        new(LogTag.ScanEnded) { Patterns = [ZfsScan + "(?:finish|abort|paused) pool='(?<pool>[^']+)'"] },
        new(LogTag.UsbConnected)
        {
            Patterns =
            [
                @"^kernel: usb (?<device>[\d.-]+): New USB device found, idVendor=(?<vendor>\w+), idProduct=(?<product>\w+)",
            ],
        },
        new(LogTag.UsbDisconnected) { Errors = ["usb-disk-disconnected"] },
    ];

    private static readonly TagDefinition[] Storages =
    [
        new(LogTag.NoSpace)
        {
            Errors = ["journal-no-space"],
            Patterns = ["ENOSPC|disk quota exceeded|out of space|not enough (?:free )?space|disk is full"],
            IgnoreCase = true,
        },
        new(LogTag.KernelLimit) { Patterns = ["inotify|keyring|cgroup|watch"], IgnoreCase = true },
        new(LogTag.ThinPoolError)
        {
            Patterns =
            [
                @"free space in thin pool \S+ reached threshold|[Tt]hin pool.* (?:is out of|is full|read.only)",
            ],
        },
        new(LogTag.ThinPoolFull)
        {
            Errors = ["thin-pool-data-full"],
            // The known error for metadata already warns at 90%.
            Patterns =
            [
                "thin: .*no free metadata space|space map metadata: unable to allocate",
                @"[Tt]hin pool \S+ metadata is now (?:100|99)\.",
            ],
        },
        new(LogTag.ServerDown)
        {
            Patterns =
            [
                "is not online|host is down|no route to host|connection (?:refused|timed out)|error trying to connect",
                @"can't connect to|network is unreachable|client error \(Connect\)|not responding|has not responded in",
            ],
            IgnoreCase = true,
        },
        new(LogTag.MountError)
        {
            Patterns =
            [
                "(?:could not|unable to) activate storage|error fetching datastores",
                "mount error|stale file handle|cifs_mount failed",
            ],
            IgnoreCase = true,
        },
        new(LogTag.IscsiError) { Errors = ["iscsi-connection-lost"] },
        new(LogTag.ShareWaiting)
        {
            Patterns = [@"^kernel: nfs: server (?<server>\S{1,100}) not responding, still trying"],
        },
        new(LogTag.ShareTimedOut)
        {
            Patterns =
            [
                @"^kernel: nfs: server (?<server>\S{1,100}) not responding, timed out",
                @"^kernel: CIFS: VFS: \\\\(?<server>\S{1,100}) has not responded",
            ],
        },
        new(LogTag.ShareRecovered) { Patterns = [@"^kernel: (?:nfs|lockd): server (?<server>\S{1,100}) OK"] },
    ];

    private static readonly TagDefinition[] Network =
    [
        new(LogTag.LinkDown)
        {
            Errors = ["nic-link-down"],
            Patterns = [@"\(slave (?<nic>[\w.-]+)\): link status definitely down"],
        },
        new(LogTag.LinkUp)
        {
            Patterns =
            [
                @"\b(?:(?<nic>(?:en|eth|nic)[\w.-]*):? |(?<nic>[\w.-]+):? NIC )(?:Copper )?Link (?:is )?Up\b(?:[ ,-]+(?<speed>100?) ?Mbps)?",
                @"\(slave (?<nic>[\w.-]+)\): link status definitely up(?:, (?<speed>100?) Mbps)?",
            ],
            IgnoreCase = true,
        },
        new(LogTag.GuestPortDisabled) { Patterns = [GuestPort + " entered disabled state"] },
        new(LogTag.GuestPortForwarding) { Patterns = [GuestPort + " entered forwarding state"] },
        new(LogTag.NetworkingStopped) { Patterns = [@"^systemd: Stopping networking\.service"] },
    ];

    public static IReadOnlyList<TagDefinition> All { get; } =
    [.. Processes, .. Boots, .. ClusterAndHa, .. Disks, .. Storages, .. Network];
}
