namespace Jarvis.Monitoring.Problems;

/// <summary>
/// The names of the alert kinds that other classes refer to. <see cref="AlertCatalog"/> has all kinds. The values are
/// stored and are part of the API.
/// </summary>
public static class AlertKinds
{
    /// <summary>A guest stopped unexpectedly. See <see cref="GuestCrashDetector"/>.</summary>
    public const string GuestCrashed = "guest-crashed";

    /// <summary>Many guests stopped together. It is the parent of their alerts.</summary>
    public const string MassCrash = "mass-crash";
    public const string GuestFlapping = "guest-flapping";
    public const string GuestPaused = "guest-paused";
    public const string GuestMissing = "guest-missing";

    /// <summary>The guest's node is unreachable. The node's alert is the parent.</summary>
    public const string GuestUnreachable = "guest-unreachable";

    /// <summary>The guest's storage rejects writes, and QEMU halts the guest until that is fixed.</summary>
    public const string GuestDiskError = "guest-io-error";
    public const string GuestInternalError = "guest-internal-error";
    public const string NodeOffline = "node-offline";
    public const string ThinMetadata = "thin-metadata-full";
    public const string WriteErrors = "write-errors";
    public const string NodeMissing = "node-missing";

    /// <summary>The node is a cluster member but does not report its status.</summary>
    public const string NodeNotReporting = "node-silent";
    public const string QuorumLost = "quorum-lost";

    public const string ClusterUnreachable = "cluster-blind";
    public const string Cpu = "processor";
    public const string Load = "load";
    public const string Memory = "memory";
    public const string Disk = "disk";

    /// <summary>A file system of a guest is forecast to be full within days.</summary>
    public const string DiskForecast = "disk-fills";
    public const string StorageFull = "storage-full";

    /// <summary>A storage is forecast to be full within days.</summary>
    public const string StorageForecast = "storage-fills";
    public const string StorageOffline = "storage-offline";
    public const string Temperature = "temperature";

    /// <summary>A CPU is near the limit that it reports itself, whatever the configured threshold is.</summary>
    public const string CpuTemperatureLimit = "cpu-temperature-limit";
    public const string DiskTemperature = "disk-temperature";
    public const string FanStopped = "fan-stopped";
    public const string StaleLock = "stale-lock";
    public const string StuckTask = "stuck-task";
    public const string HighAvailability = "ha";
    public const string ServiceFailed = "service-failed";

    /// <summary>A service check of a guest is failing.</summary>
    public const string ServiceDown = "service-down";

    /// <summary>A service check of a guest cannot run.</summary>
    public const string ServiceUnknown = "service-unknown";
    public const string ServiceCertificate = "service-certificate";

    /// <summary>A container or service inside a guest has exited with an error.</summary>
    public const string AppFailed = "app-failed";
    public const string AppRestarting = "app-restarting";
    public const string AppUnhealthy = "app-unhealthy";

    /// <summary>Docker has died under containers that were running.</summary>
    public const string AppEngineDown = "app-engine-down";

    public const string DiskHealth = "disk-health";
    public const string PoolHealth = "pool-health";

    public const string BackupFailed = "backup-failed";
    public const string BackupOverdue = "backup-old";

    /// <summary>A check has failed repeatedly, so a problem could go unnoticed.</summary>
    public const string CheckFailed = "check-failed";
    public const string Certificate = "certificate";

    internal static bool IsCrash(string? kind) => kind is GuestCrashed or GuestFlapping;

    /// <summary>Whether alerts of this kind are about the apps in a guest, and have <see cref="AppAlertFacts"/>.</summary>
    internal static bool IsApp(string kind) => kind is AppFailed or AppRestarting or AppUnhealthy or AppEngineDown;
}
