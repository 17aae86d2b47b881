using System.Collections.Frozen;
using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;
using NetworkInterface = Jarvis.Proxmox.Wire.NetworkInterface;

namespace Jarvis.Assistant.Investigation;

/// <summary>What is known about a cluster at the time of a fault. Usage is in percent, and null means unknown.</summary>
internal sealed record FaultFacts
{
    public IReadOnlyList<NodeFacts> Nodes { get; init; } = [];
    public IReadOnlyList<GuestFacts> Guests { get; init; } = [];
    public IReadOnlyList<StorageFacts> Storages { get; init; } = [];
    public IReadOnlyList<TaskFacts> Tasks { get; init; } = [];

    /// <summary>False if a task list could not be read, so a running task may be missing.</summary>
    public bool HasAllTasks { get; init; } = true;
    public bool? Quorate { get; init; }

    /// <summary>The target's open problems, worst first.</summary>
    public IReadOnlyList<ProblemFacts> Problems { get; init; } = [];

    /// <summary>The target's open recommendations that can explain a symptom.</summary>
    public IReadOnlyList<RecommendationFacts> Recommendations { get; init; } = [];

    /// <summary>The broken apps of the target guest, worst first.</summary>
    public IReadOnlyList<AppFacts> Apps { get; init; } = [];

    /// <summary>The alerts about the heat, fans and UPS of the fault's node, newest first.</summary>
    public IReadOnlyList<HardwareAlertFacts> HardwareAlerts { get; init; } = [];

    /// <summary>Jarvis's changes to the target, newest first.</summary>
    public IReadOnlyList<ActionFacts> Actions { get; init; } = [];

    /// <summary>The reboots of the fault's node that Jarvis requested.</summary>
    public IReadOnlyList<RebootRequest> RebootRequests { get; init; } = [];
    public IReadOnlyList<DiagnosisSource> Sources { get; init; } = [];
}

internal sealed record ProblemFacts(string Kind, string Summary, DateTimeOffset? Since);

/// <summary>A recommendation, and the symptoms that it can produce.</summary>
internal sealed record RecommendationFacts(
    string Summary,
    string Fix,
    IReadOnlyList<Symptom> Symptoms,
    DateTimeOffset FoundAt
)
{
    /// <summary>Returns null for a kind that explains no symptom.</summary>
    public static RecommendationFacts? Create(string kind, string summary, DateTimeOffset foundAt) =>
        RecommendationKind.All.GetValueOrDefault(kind) is { Symptoms.Count: > 0 } known
            ? new(
                summary,
                known.Fix,
                [.. known.Symptoms.Select(name => Enum.Parse<Symptom>(name, ignoreCase: true))],
                foundAt
            )
            : null;
}

/// <summary>The share of the time in which tasks waited for a resource, in percent. Proxmox VE 9 reports it.</summary>
internal sealed record PressureFacts(double? Cpu = null, double? Io = null, double? Memory = null);

/// <summary>A tool call that changes something. <c>Detail</c> is its error.</summary>
internal sealed record ActionFacts(string Tool, DateTimeOffset At, DiagnosisActionOutcome Outcome, string? Detail)
{
    /// <summary>When a guest update finished rolling back the target. Null if it did not roll back.</summary>
    public DateTimeOffset? RolledBackAt { get; init; }

    /// <summary>Jarvis runs apt without a Proxmox task. Returns such a run as a task, or null for any other action.</summary>
    public TaskFacts? ToUpdateTask(string? node, int? vmid)
    {
        var isUpdate = vmid is null ? Tool is "upgrade_node" : Tool is "safe_update_guest";
        if (
            !isUpdate
            || node is null
            || Outcome is not (DiagnosisActionOutcome.Completed or DiagnosisActionOutcome.Failed)
        )
        {
            return null;
        }

        var status = Outcome is DiagnosisActionOutcome.Completed ? "OK" : Detail ?? "";
        return new(TaskFacts.UpdateType, node, vmid, "Jarvis", At) { EndedAt = At, Status = status };
    }
}

internal sealed record NodeFacts
{
    public required string Name { get; init; }
    public bool Online { get; init; } = true;

    /// <summary>False if the node is in the cluster, but sends no statistics.</summary>
    public bool IsReporting { get; init; } = true;
    public DateTimeOffset? BootedAt { get; init; }
    public double? Cores { get; init; }
    public double? CpuPercent { get; init; }
    public double? IoWaitPercent { get; init; }
    public double? MemoryPercent { get; init; }
    public double? SwapPercent { get; init; }
    public PressureFacts Pressure { get; init; } = new();
    public double? RootPercent { get; init; }

    public double? InodePercent { get; init; }

    /// <summary>The ZFS cache, which <see cref="MemoryPercent"/> does not include.</summary>
    public double? ArcPercent { get; init; }

    public double? LoadAverage { get; init; }

    public double? CpuMhz { get; init; }

    public double? TrafficMbps { get; init; }

    /// <summary>Samples of the load in the past week.</summary>
    public IReadOnlyList<NodeFacts> Past { get; init; } = [];

    /// <summary>Empty if they were not read.</summary>
    public IReadOnlyList<NetworkInterface> Interfaces { get; init; } = [];

    public IReadOnlyList<string>? DnsServers { get; init; }

    /// <summary>The services that have failed, and the essential ones that are stopped.</summary>
    public IReadOnlyList<string>? StoppedServices { get; init; }

    public DateTimeOffset? CertificateExpiresAt { get; init; }

    /// <summary>How far the node's clock is ahead of Jarvis's.</summary>
    public TimeSpan? ClockOffset { get; init; }

    /// <summary>Null if it was not read.</summary>
    public StorageLayout? Layout { get; init; }
    public DeviceNames DeviceNames { get; init; } = DeviceNames.Empty;
    public IReadOnlyList<DiskFacts> Disks { get; init; } = [];
    public IReadOnlyList<ZfsPoolFacts> ZfsPools { get; init; } = [];

    /// <summary>Whether <see cref="ZfsPools"/> was read, so that a pool that is not in it is not imported.</summary>
    public bool HasZfsPoolList { get; init; }
    public IReadOnlyList<ThinPoolFacts> ThinPools { get; init; } = [];
    public IReadOnlyList<JournalEntry> Journal { get; init; } = [];
}

internal sealed record DiskFacts(string Device, string? Health);

internal sealed record ZfsPoolFacts(string Name, string? Health);

/// <summary>An LVM thin pool. Its name has the form <c>VG/LV</c>.</summary>
internal sealed record ThinPoolFacts(string Name, double? DataPercent, double? MetadataPercent);

internal sealed record GuestFacts
{
    public required int Vmid { get; init; }
    public required string Name { get; init; }
    public required string Node { get; init; }

    /// <summary><c>vm</c> or <c>ct</c>.</summary>
    public string Type { get; init; } = "vm";

    /// <summary><c>running</c>, <c>stopped</c>, <c>unknown</c> or a QEMU run state such as <c>io-error</c>.</summary>
    public string Status { get; init; } = "running";
    public string? Lock { get; init; }

    /// <summary>The names of the storages that hold the guest's disks. Empty if unknown.</summary>
    public IReadOnlyList<string> Storages { get; init; } = [];
    public double? Cores { get; init; }

    /// <summary>Relative to the guest's own cores.</summary>
    public double? CpuPercent { get; init; }

    /// <summary>Reads plus writes in MB/s.</summary>
    public double? DiskMbps { get; init; }

    /// <summary>Only for a container. A VM counts its cache as used.</summary>
    public double? MemoryPercent { get; init; }
    public double? SwapPercent { get; init; }
    public PressureFacts Pressure { get; init; } = new();

    public VmMemoryFacts? VmMemory { get; init; }

    public RateFacts? Rates { get; init; }

    /// <summary>Samples of the load in the past week.</summary>
    public IReadOnlyList<GuestFacts> Past { get; init; } = [];

    /// <summary>The root file system.</summary>
    public double? DiskPercent { get; init; }

    public MountFacts? FullestDataDisk { get; init; }

    /// <summary>The IP addresses that the guest reports, the most likely LAN address first.</summary>
    public IReadOnlyList<string>? Addresses { get; init; }

    public bool? AgentResponds { get; init; }

    public FirewallFacts? Firewall { get; init; }

    /// <summary>The size of a running container's files, or else of the boot disk.</summary>
    public long? DiskBytes { get; init; }
    public DateTimeOffset? StartedAt { get; init; }
    public string? HaState { get; init; }

    /// <summary>The guest's settings, without free text and secrets. Empty if they were not read.</summary>
    public IReadOnlyDictionary<string, string> Config { get; init; } = FrozenDictionary<string, string>.Empty;

    /// <summary>Whether a path of the node that the guest uses exists. A path that was not tested is not listed.</summary>
    public IReadOnlyDictionary<string, bool> HostPaths { get; init; } = FrozenDictionary<string, bool>.Empty;

    /// <summary>The other node that has a local volume of the guest, by the volume's ID.</summary>
    public IReadOnlyDictionary<string, string> VolumesElsewhere { get; init; } = FrozenDictionary<string, string>.Empty;

    /// <summary>Whether the guest uses a folder or device of its node, which can be on any disk.</summary>
    public bool HasHostPaths() => GuestVolume.From(Config).Any(volume => volume.IsHostPath);

    public override string ToString() => ResourceRef.FormatGuest(Name, Vmid);
}

/// <summary>A VM's memory in bytes, and what ballooning has left of it. <c>UsedPercent</c> is of that rest, with the cache.</summary>
internal sealed record VmMemoryFacts(
    long Assigned,
    long Available,
    double? UsedPercent = null,
    double? FaultsPerSecond = null
);

/// <summary>Disk and network throughput in MB/s.</summary>
internal sealed record RateFacts(double? Read = null, double? Write = null, double? In = null, double? Out = null);

internal sealed record MountFacts(string Path, double? Percent);

/// <summary><c>Blocks</c> completes a sentence about the firewall, if it cuts the guest off.</summary>
internal sealed record FirewallFacts(bool IsEnabled, string? Blocks = null);

internal sealed record StorageFacts
{
    public required string Name { get; init; }

    /// <summary>Null if the storage is shared.</summary>
    public string? Node { get; init; }
    public required string Type { get; init; }

    /// <summary>The content types; null if unknown.</summary>
    public IReadOnlyList<string>? Content { get; init; }

    /// <summary><c>VG/LV</c> for LVM-thin, the volume group for LVM, the dataset for ZFS.</summary>
    public string? Pool { get; init; }
    public string? Server { get; init; }

    /// <summary>The guest that is the server. Only looked up while a share is unavailable.</summary>
    public int? ServerVmid { get; init; }
    public string? Path { get; init; }
    public double? UsedPercent { get; init; }
    public long? UsedBytes { get; init; }
    public long? FreeBytes { get; init; }
    public bool? Available { get; init; } = true;

    /// <summary>What takes the most space, as a plural subject such as "Backups". Null if it was not read.</summary>
    public string? LargestUse { get; init; }

    /// <summary>Returns the pool below the storage, or null if that is unknown.</summary>
    public PoolLayout? FindPool(StorageLayout? layout) =>
        layout?.FindPool(Type, Type is "zfspool" ? Pool ?? Name : Pool, Path);

    public bool IsNetworkShare() => Type is "nfs" or "cifs" or "iscsi" or "iscsidirect" or "pbs" or "glusterfs";
}

/// <summary>A Proxmox task. <c>Vmid</c> is null for a node's task and for a backup job of several guests.</summary>
internal sealed record TaskFacts(string Type, string Node, int? Vmid, string User, DateTimeOffset StartedAt)
{
    /// <summary>The type of a replication job's last run, which is treated as a task.</summary>
    public const string ReplicationType = "replication";
    public const string UpdateType = "aptupdate";

    /// <summary>The UPID, or the ID of a replication job.</summary>
    public string? Id { get; init; }
    public DateTimeOffset? EndedAt { get; init; }

    /// <summary>The exit status; null while the task runs.</summary>
    public string? Status { get; init; }

    /// <summary>Empty if the log was not read.</summary>
    public IReadOnlyList<string> Log { get; init; } = [];

    public bool IsReplication => Type is ReplicationType;
    public bool IsStart => Type is "qmstart" or "vzstart";
    public bool IsStop => Type is "qmstop" or "vzstop" or "qmshutdown" or "vzshutdown";
    public bool IsRunning => EndedAt is null && Status is null;
    public bool HasFailed => Status is not (null or "OK") && !Status.StartsWith("WARNINGS", StringComparison.Ordinal);
}
