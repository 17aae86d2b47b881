using System.Text.Json;
using System.Text.Json.Serialization;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;

namespace Jarvis.Integrations.Clusters;

/// <summary>What uses the space of a storage (<c>NAME</c> if shared, otherwise <c>NODE/NAME</c>).</summary>
public sealed record StorageUsage
{
    public required string Cluster { get; init; }
    public required string Storage { get; init; }

    [Unit(UnitKind.Bytes)]
    public long? UsedBytes { get; init; }

    [Unit(UnitKind.Bytes)]
    public long? TotalBytes { get; init; }

    /// <summary>The part of the used space that holds data. Null if the storage does not tell.</summary>
    [Unit(UnitKind.Bytes)]
    public long? WrittenBytes { get; init; }

    /// <summary>The part of the used space that is set aside for disks, but not written.</summary>
    [Unit(UnitKind.Bytes)]
    public long? ReservedBytes { get; init; }

    /// <summary>The part of the used space that only snapshots hold. Known for ZFS, with SSH.</summary>
    [Unit(UnitKind.Bytes)]
    public long? SnapshotBytes { get; init; }

    /// <summary>The configured sizes of all guest disks. On a thin storage, this can exceed the total.</summary>
    [Unit(UnitKind.Bytes)]
    public long? PromisedBytes { get; init; }

    /// <summary>Largest first. Snapshots of unknown size come last, oldest first.</summary>
    public required IReadOnlyList<StorageUse> Items { get; init; }

    [Unit(UnitKind.Count)]
    public int NotShown { get; init; }

    /// <summary>Ways to free space that fit this storage and its content.</summary>
    public required IReadOnlyList<string> Advice { get; init; }

    /// <summary>What the list lacks, and what its sizes mean.</summary>
    public required IReadOnlyList<string> Notes { get; init; }

    /// <summary>Returns a warning if the items explain less than half of the used space, and otherwise null.</summary>
    internal string? DescribeUnlisted() =>
        this is { Items.Count: > 0, NotShown: 0 } && Items.Sum(use => use.SizeBytes) < UsedBytes / 2
            ? "The listed volumes explain less than half of the used space. The rest is in snapshots, or in data that Proxmox does not list."
            : null;
}

/// <summary>A volume, a snapshot or all backups of one guest. <c>Description</c> names it for users.</summary>
public sealed record StorageUse(StorageUseKind Kind, string Description)
{
    /// <summary>Null if unknown. Proxmox reports the size only of a snapshot's saved RAM.</summary>
    [Unit(UnitKind.Bytes)]
    public long? SizeBytes { get; init; }

    /// <summary>The configured size of a disk that takes less.</summary>
    [Unit(UnitKind.Bytes)]
    public long? ConfiguredBytes { get; init; }

    [Unit(UnitKind.GuestId)]
    public int? Vmid { get; init; }

    /// <summary>The volume ID, or the name of the snapshot. Null for backups.</summary>
    public string? Name { get; init; }

    /// <summary>When the snapshot was created.</summary>
    public DateTimeOffset? At { get; init; }

    /// <summary>Jarvis created the snapshot, before a change or on a schedule.</summary>
    public bool CreatedByJarvis { get; init; }
}

[JsonConverter(typeof(CamelCaseEnumConverter<StorageUseKind>))]
public enum StorageUseKind
{
    Disk,
    UnusedDisk,
    OrphanedDisk,
    Snapshot,
    Backups,
    InstallMedia,
    Other,
}

[JsonSourceGenerationOptions(JsonSerializerDefaults.Web)]
[JsonSerializable(typeof(StorageUsage))]
internal sealed partial class StorageUsageJson : JsonSerializerContext;
