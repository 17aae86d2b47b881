using Jarvis.Server.Clusters.State;
using Jarvis.Server.Investigation.Diagnosis.Reboots;

namespace Jarvis.Server.Investigation.Diagnosis.Facts;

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

/// <summary>A tool call that changes something. <c>Detail</c> is its error.</summary>
internal sealed record ActionFacts(string Tool, DateTimeOffset At, DiagnosisActionOutcome Outcome, string? Detail)
{
    /// <summary>When a guest update finished rolling back the target. Null if it did not roll back.</summary>
    public DateTimeOffset? RolledBackAt { get; init; }

    /// <summary>Jarvis runs apt without a Proxmox task. Returns such a run as a task, or null for any other action.</summary>
    public TaskFacts? ToUpdateTask(string? node, int? vmid)
    {
        var isUpdate = vmid is null ? Tool is "upgrade_node" : Tool is "safe_update_guest" or "upgrade_container";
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
    public double? RootPercent { get; init; }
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

    public override string ToString() => ResourceRef.FormatGuest(Name, Vmid);
}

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
    public string? Path { get; init; }
    public double? UsedPercent { get; init; }
    public bool? Available { get; init; } = true;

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
