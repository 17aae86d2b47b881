using Jarvis.Integrations.Clusters;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Maintenance.Backups;

/// <summary>What the next run of a pruner deletes, and how it conflicts with the backup jobs on its storage.</summary>
internal sealed record PruningForecast(Pruner Pruner)
{
    /// <summary>The guests whose retention is known.</summary>
    public IReadOnlyList<GuestPruning> Guests { get; init; } = [];
    public IReadOnlyList<RetentionConflict> Conflicts { get; init; } = [];

    /// <summary>Why the deletions of some or all guests are unknown, or null.</summary>
    public string? Error { get; init; }

    /// <summary>Why the conflicts are unknown, or null.</summary>
    public string? JobsError { get; init; }

    public IEnumerable<StorageVolume> Pruned => Guests.SelectMany(guest => guest.Pruned);

    public IEnumerable<StorageVolume> AtRisk => Guests.SelectMany(guest => guest.AtRisk);

    /// <summary>False if the guests are known to have no earlier backups that pruning could delete.</summary>
    public bool MayHaveHistory => Error is not null || Guests.Any(guest => guest.HasHistory);
}

/// <summary>The effect of the next run on the backups with one guest's VMID.</summary>
internal sealed record GuestPruning(GuestView Guest, BackupRetention Retention)
{
    /// <summary>The backups that count against the retention.</summary>
    public IReadOnlyList<StorageVolume> Counted { get; init; } = [];

    /// <summary>Newest first.</summary>
    public IReadOnlyList<StorageVolume> Pruned { get; init; } = [];

    /// <summary>The last backups of earlier guests with this VMID. Jarvis protects them before anything is pruned.</summary>
    public IReadOnlyList<StorageVolume> AtRisk { get; init; } = [];

    public bool HasHistory { get; init; }
}

internal enum ConflictKind
{
    /// <summary>The pruner deletes backups that the other job's retention keeps.</summary>
    DeletesTheirs,

    /// <summary>The other job deletes backups that the pruner's retention keeps.</summary>
    LosesOwn,

    /// <summary>The pruner's backups count against the other job's retention, which then reaches back less far.</summary>
    ShortensTheirs,
}

/// <summary>A pruner and another job that write the same guests to one storage, and cannot both keep their retention.</summary>
internal sealed record RetentionConflict(
    ConflictKind Kind,
    Pruner Other,
    IReadOnlyList<GuestView> Guests,
    BackupRetention Own,
    BackupRetention Theirs
)
{
    /// <summary>The number of existing backups that the next run deletes, and that the other job keeps.</summary>
    public int DeletedCount { get; init; }

    /// <summary>Whether the other job loses the oldest part of a history that a user chose to keep.</summary>
    public bool LosesHistory { get; init; }
}
