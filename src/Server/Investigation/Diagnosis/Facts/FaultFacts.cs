using Jarvis.Server.Clusters.State;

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
    public IReadOnlyList<FactSource> Sources { get; init; } = [];
}

/// <summary>A source of facts, with the reason if it could not be read.</summary>
internal sealed record FactSource(string Name, string? Error = null);

internal sealed record NodeFacts
{
    public required string Name { get; init; }
    public bool Online { get; init; } = true;
    public double? Cores { get; init; }
    public double? CpuPercent { get; init; }
    public double? IoWaitPercent { get; init; }
    public double? MemoryPercent { get; init; }
    public double? RootPercent { get; init; }
    public IReadOnlyList<DiskFacts> Disks { get; init; } = [];
    public IReadOnlyList<ZfsPoolFacts> ZfsPools { get; init; } = [];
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

    /// <summary><c>VG/LV</c> for LVM-thin, the dataset for ZFS.</summary>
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
    public string? Upid { get; init; }
    public DateTimeOffset? EndedAt { get; init; }

    /// <summary>The exit status; null while the task runs.</summary>
    public string? Status { get; init; }

    /// <summary>Empty if the log was not read.</summary>
    public IReadOnlyList<string> Log { get; init; } = [];

    public bool IsRunning => EndedAt is null && Status is null;
    public bool HasFailed => Status is not (null or "OK") && !Status.StartsWith("WARNINGS", StringComparison.Ordinal);
}
