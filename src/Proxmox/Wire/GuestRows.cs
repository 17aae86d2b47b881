using System.Text.Json;
using System.Text.Json.Serialization;

namespace Jarvis.Proxmox.Wire;

/// <summary>A guest's live status from its node. More current than <c>/cluster/resources</c>.</summary>
public sealed record LiveGuestStatus
{
    public required int VmId { get; init; }

    public string? Name { get; init; }

    /// <summary>running or stopped.</summary>
    public string? Status { get; init; }

    /// <summary>The QEMU run state of a VM: paused, io-error, internal-error, …</summary>
    public string? QmpStatus { get; init; }

    /// <summary>Fraction of the guest's own CPUs.</summary>
    public double? Cpu { get; init; }

    public double? Cpus { get; init; }

    public long? Mem { get; init; }

    public long? MaxMem { get; init; }

    public long? MemHost { get; init; }

    public long? FreeMem { get; init; }

    public long? Balloon { get; init; }

    public BalloonInfo? BalloonInfo { get; init; }

    public long? Swap { get; init; }

    public long? MaxSwap { get; init; }

    public long? Disk { get; init; }

    public long? MaxDisk { get; init; }

    public long? NetIn { get; init; }

    public long? NetOut { get; init; }

    public long? DiskRead { get; init; }

    public long? DiskWrite { get; init; }

    public long? Uptime { get; init; }

    public long? Pid { get; init; }

    public string? Tags { get; init; }

    public string? Lock
    {
        get;
        init => field = string.IsNullOrWhiteSpace(value) ? null : value;
    }

    public bool? Template { get; init; }

    /// <summary>Whether the guest agent is enabled. It may still not respond.</summary>
    public bool? Agent { get; init; }

    public GuestHa? Ha { get; init; }

    [JsonPropertyName("running-machine")]
    public string? RunningMachine { get; init; }

    [JsonPropertyName("running-qemu")]
    public string? RunningQemu { get; init; }

    public double? PressureCpuSome { get; init; }

    public double? PressureIoSome { get; init; }

    public double? PressureMemorySome { get; init; }
}

/// <summary>What the balloon driver inside a VM reports.</summary>
public sealed record BalloonInfo
{
    /// <summary>Since the VM's start.</summary>
    [JsonPropertyName("major_page_faults")]
    public double? MajorPageFaults { get; init; }
}

public sealed record GuestHa
{
    public bool? Managed { get; init; }

    public string? State { get; init; }
}

/// <summary>A snapshot; the pseudo snapshot <c>current</c> is the present state.</summary>
public sealed record Snapshot
{
    public required string Name { get; init; }

    public string? Description { get; init; }

    public string? Parent { get; init; }

    /// <summary>Epoch seconds.</summary>
    public long? SnapTime { get; init; }

    /// <summary>Whether the snapshot includes the VM's RAM.</summary>
    public bool? VmState { get; init; }

    /// <summary>prepare or delete while the snapshot is being created or deleted.</summary>
    public string? SnapState { get; init; }

    public bool? Running { get; init; }
}

/// <summary>A setting with its current and pending values.</summary>
public sealed record PendingValue
{
    public required string Key { get; init; }

    public JsonElement? Value { get; init; }

    public JsonElement? Pending { get; init; }

    public int? Delete { get; init; }
}

/// <summary><c>GET /nodes/{node}/qemu/{vmid}/migrate</c>.</summary>
public sealed record MigrationCheck
{
    public bool? Running { get; init; }

    [JsonPropertyName("allowed_nodes")]
    public IReadOnlyList<string>? AllowedNodes { get; init; }

    /// <summary>The obstacles for each other node. An allowed node is listed too, with an empty object.</summary>
    [JsonPropertyName("not_allowed_nodes")]
    public JsonElement? NotAllowedNodes { get; init; }

    [JsonPropertyName("local_disks")]
    public IReadOnlyList<LocalDisk>? LocalDisks { get; init; }

    [JsonPropertyName("local_resources")]
    public IReadOnlyList<string>? LocalResources { get; init; }

    /// <summary>Devices attached through a cluster-wide resource mapping. They can be in <see cref="LocalResources"/> too.</summary>
    [JsonPropertyName("mapped-resources")]
    public IReadOnlyList<string>? MappedResources { get; init; }

    /// <summary><see cref="NotAllowedNodes"/> as the container endpoint spells it.</summary>
    [JsonPropertyName("not-allowed-nodes")]
    public JsonElement? NotAllowedContainerNodes { get; init; }

    /// <summary>IDs of the HA resources, such as <c>ct:101</c>, that HA migrates along with the guest. From version 9.</summary>
    [JsonPropertyName("dependent-ha-resources")]
    public IReadOnlyList<string>? DependentHaResources { get; init; }
}

public sealed record LocalDisk
{
    public required string VolId { get; init; }

    public long? Size { get; init; }

    public bool? Cdrom { get; init; }

    [JsonPropertyName("is_unused")]
    public bool? IsUnused { get; init; }
}
