namespace Jarvis.Integrations.Clusters;

/// <summary>What a log line reports. <see cref="TagDefinitions"/> has the patterns.</summary>
internal enum LogTag
{
    GuestStarted,
    GuestStopped,

    /// <summary>The line names the cgroup, unit or network device of a guest's process.</summary>
    GuestResource,

    /// <summary>The line is from or about the kind of process that runs a guest, such as kvm.</summary>
    GuestProcess,

    /// <summary>Any line of the report of an out-of-memory kill.</summary>
    OutOfMemoryKill,
    NodeOutOfMemory,
    MemoryLimitReached,
    ProcessCrash,

    /// <summary>A process was killed or has exited with an error, which need not be a crash.</summary>
    AbnormalExit,
    KvmError,
    StatusDaemonStarted,
    StatusDaemonStopped,
    StatusDaemonFailed,

    KernelStarted,
    KernelCrash,
    CrashDump,
    UncleanBoot,
    HardwareError,
    KernelWatchdog,
    Shutdown,

    /// <summary>A systemd instance, which may be that of a user session, is shutting down.</summary>
    ShutdownTarget,
    PowerOff,
    JournalStopped,

    ShutdownByTemperature,
    ShutdownByUps,
    ShutdownByPowerButton,
    ShutdownByConsole,
    ShutdownByUnattendedUpgrade,
    ShutdownByApiUser,
    ShutdownBySudo,
    ShutdownByCron,
    ShutdownByProxmox,
    ShutdownBySession,

    HaLockLost,
    HaLockRegained,
    NodeFenced,
    ClusterLinkLost,

    DiskError,
    SmartWarning,
    ScanStarted,
    ScanEnded,
    UsbConnected,
    UsbDisconnected,

    NoSpace,

    /// <summary>The kernel reports some exhausted limits with the error codes of a full disk.</summary>
    KernelLimit,

    /// <summary>LVM has refused an operation on a thin pool.</summary>
    ThinPoolError,
    ThinPoolFull,

    /// <summary>A server did not respond, as opposed to refusing something.</summary>
    ServerDown,
    MountError,
    IscsiError,

    /// <summary>A hard NFS mount waits for its server, and will log its recovery.</summary>
    ShareWaiting,

    /// <summary>A soft NFS mount or an SMB share has timed out. Neither logs its recovery.</summary>
    ShareTimedOut,
    ShareRecovered,

    LinkDown,
    LinkUp,
    GuestPortDisabled,
    GuestPortForwarding,
    NetworkingStopped,
}
