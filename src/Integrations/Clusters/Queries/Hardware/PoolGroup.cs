using System.Text.Json.Serialization;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;

namespace Jarvis.Integrations.Clusters;

[JsonConverter(typeof(CamelCaseEnumConverter<PoolRole>))]
public enum PoolRole
{
    Data,

    /// <summary>Special and deduplication devices. The pool is lost with them.</summary>
    Metadata,
    Log,
    Cache,
    Spare,
}

/// <summary>A mirror, a RAIDZ group or a single disk of a pool.</summary>
/// <param name="Name">A name such as <c>mirror-0</c>, or null for a single disk.</param>
/// <param name="Role">What the pool uses the group for.</param>
/// <param name="Redundancy">How many more of its disks can fail. Negative if too many have failed.</param>
/// <param name="Devices">Its disks or partitions.</param>
public sealed record PoolGroup(
    string? Name,
    PoolRole Role,
    [Unit(UnitKind.Count)] int Redundancy,
    IReadOnlyList<PoolDevice> Devices
)
{
    internal bool HoldsData => Role is PoolRole.Data or PoolRole.Metadata;
}

/// <summary>A disk or partition of a pool. <c>Name</c> is the one that the pool's commands take.</summary>
public sealed record PoolDevice(string Name)
{
    /// <summary>The physical disk, such as <c>/dev/sdb</c>. Null if it is gone or could not be identified.</summary>
    public string? Disk { get; init; }
    public string? Model { get; init; }
    public string? Serial { get; init; }

    /// <summary>The state in ZFS. Null for LVM, which reports none.</summary>
    public string? State { get; init; }

    [Unit(UnitKind.Count)]
    public long ReadErrors { get; init; }

    [Unit(UnitKind.Count)]
    public long WriteErrors { get; init; }

    [Unit(UnitKind.Count)]
    public long ChecksumErrors { get; init; }

    /// <summary>The path of the device, or the one that it had before it disappeared.</summary>
    internal string Path { get; init; } = Name;

    /// <summary>Whether another disk is taking this one's place.</summary>
    internal bool IsBeingReplaced { get; init; }

    /// <summary>Whether this disk is taking another one's place, and does not have its data yet.</summary>
    internal bool IsNew { get; init; }

    /// <summary>Whether a hot spare has replaced this disk.</summary>
    internal bool HasSpare { get; init; }

    /// <summary>AVAIL and INUSE are the healthy states of a hot spare.</summary>
    internal bool IsWorking => State is null or "ONLINE" or "AVAIL" or "INUSE";

    internal bool HasErrors => ReadErrors + WriteErrors + ChecksumErrors > 0;

    internal string ErrorCounts => $"{ReadErrors} read, {WriteErrors} write, {ChecksumErrors} checksum errors";

    internal string Label => Disk is null && Serial is null ? Path : DiskNames.Describe(Disk, Model, Serial);
}
