namespace Jarvis.Assistant.Investigation;

/// <summary>The causes that a diagnosis can name. The values are part of the API.</summary>
internal static class Causes
{
    public const string OutOfMemory = "out-of-memory";
    public const string StorageFull = "storage-full";
    public const string ThinPoolFull = "thin-pool-full";
    public const string FailingDisk = "failing-disk";
    public const string ShareLost = "share-lost";
    public const string StaleLock = "stale-lock";
    public const string NoisyNeighbor = "noisy-neighbor";
    public const string IoDelay = "io-delay";
    public const string NodeFenced = "node-fenced";
    public const string RecentChange = "recent-change";

    /// <summary>The guest's QEMU or LXC process crashed.</summary>
    public const string ProcessCrash = "process-crash";

    /// <summary>A backup failed with an error that no other cause explains.</summary>
    public const string BackupError = "backup-error";

    /// <summary>A guest failed to start with an error that no other cause explains.</summary>
    public const string StartError = "start-error";

    /// <summary>Another task or a replication job failed with an error that no other cause explains.</summary>
    public const string TaskError = "task-error";

    /// <summary>A storage is not active, or logs errors, for another reason than an unreachable server.</summary>
    public const string StorageError = "storage-error";

    /// <summary>The node's journal has an error of the catalog.</summary>
    public const string KnownError = "known-error";

    /// <summary>An app inside a guest fails for a reason that no other cause explains.</summary>
    public const string AppError = "app-error";

    public const string RequestedReboot = "requested-reboot";
    public const string KernelCrash = "kernel-crash";

    /// <summary>A node's journal ends without a shutdown or a crash report.</summary>
    public const string AbruptEnd = "abrupt-end";

    /// <summary>A node's pvestatd sends no statistics.</summary>
    public const string StatusDaemon = "status-daemon";
    public const string NoQuorum = "no-quorum";

    /// <summary>A node went down while its UPS was on battery.</summary>
    public const string PowerCut = "power-cut";

    /// <summary>A CPU or disk was at its temperature limit.</summary>
    public const string Overheating = "overheating";

    /// <summary>A node or container is short of memory, although no process was killed.</summary>
    public const string MemoryPressure = "memory-pressure";

    /// <summary>All CPUs of a guest or node are busy, and no single other guest is the reason.</summary>
    public const string CpuSaturated = "cpu-saturated";
    public const string WrongClock = "wrong-clock";

    /// <summary>The health check has found a setting or state that can produce the symptom.</summary>
    public const string HealthFinding = "health-finding";

    /// <summary>A link, bridge, address, gateway, DNS server or firewall is broken or set up wrongly.</summary>
    public const string NetworkError = "network-error";

    /// <summary>A configured limit, software emulation or a low CPU frequency holds the target back.</summary>
    public const string ResourceLimit = "resource-limit";

    /// <summary>A VM is paused or asleep, or its operating system hangs or cannot boot.</summary>
    public const string GuestHalted = "guest-halted";

    /// <summary>A service of a node is not running, or its certificate has expired.</summary>
    public const string NodeService = "node-service";

    public static IReadOnlyList<string> All { get; } =
    [
        OutOfMemory,
        StorageFull,
        ThinPoolFull,
        FailingDisk,
        ShareLost,
        StaleLock,
        NoisyNeighbor,
        IoDelay,
        NodeFenced,
        RecentChange,
        ProcessCrash,
        BackupError,
        StartError,
        TaskError,
        StorageError,
        KnownError,
        AppError,
        RequestedReboot,
        KernelCrash,
        AbruptEnd,
        StatusDaemon,
        NoQuorum,
        PowerCut,
        Overheating,
        MemoryPressure,
        CpuSaturated,
        WrongClock,
        HealthFinding,
        NetworkError,
        ResourceLimit,
        GuestHalted,
        NodeService,
    ];
}
