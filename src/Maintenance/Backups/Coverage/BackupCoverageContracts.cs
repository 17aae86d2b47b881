using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;

namespace Jarvis.Maintenance.Backups;

/// <summary>The backup state of every guest, worst first, and the sources that could not be read.</summary>
public sealed record BackupCoverage(
    IReadOnlyList<GuestBackupCoverage> Items,
    IReadOnlyList<UnavailableBackupSource> Unavailable
)
{
    /// <summary>The guests that have backups but do not exist. Empty for a user whose scope is a part of the cluster.</summary>
    public IReadOnlyList<AbsentGuest> AbsentGuests { get; init; } = [];

    /// <summary>When the storages were listed, for the cluster with the oldest listing.</summary>
    internal DateTimeOffset? ListedAt { get; init; }
}

/// <summary>A guest that exists only as backups, for example after a reinstallation.</summary>
public sealed record AbsentGuest(
    string Cluster,
    [Unit(UnitKind.GuestId)] int Vmid,
    GuestType Type,
    DateTimeOffset LastBackupAt
);

/// <summary>A storage that could not be read. <c>Storage</c> is null if the whole cluster could not be read.</summary>
public sealed record UnavailableBackupSource(string Cluster, string? Storage, string Reason);

/// <summary>The backup state of one guest.</summary>
public sealed record GuestBackupCoverage
{
    public required string Cluster { get; init; }

    [Unit(UnitKind.GuestId)]
    public required int Vmid { get; init; }
    public required string Name { get; init; }
    public required string Node { get; init; }
    public required GuestType Type { get; init; }

    /// <summary>The worst of the protection, a failed attempt and the state of each target.</summary>
    public required BackupCoverageState State { get; init; }

    /// <summary>Explains the state. Null if the state is <c>ok</c>.</summary>
    public required string? Reason { get; init; }

    /// <summary>Whether there is a good, recent backup that can be restored. Attempts do not affect it.</summary>
    public required BackupProtection Protection { get; init; }

    /// <summary>Explains the protection. Null if it is <c>ok</c>.</summary>
    public required string? ProtectionReason { get; init; }

    /// <summary>The time of the newest backup that can be restored.</summary>
    public required DateTimeOffset? LastBackupAt { get; init; }

    /// <summary>The start of the latest successful verification. Only Proxmox Backup Server verifies backups.</summary>
    public required DateTimeOffset? LastVerifiedAt { get; init; }

    /// <summary>The end of the latest restore test that passed.</summary>
    public required DateTimeOffset? LastRestoreTestAt { get; init; }

    /// <summary>The number of backups on readable storages that can be restored.</summary>
    [Unit(UnitKind.Count)]
    public required int Copies { get; init; }

    /// <summary>The size of the last backup.</summary>
    [Unit(UnitKind.Bytes)]
    public required long? SizeBytes { get; init; }

    /// <summary>The storage that holds the last backup.</summary>
    public required string? Storage { get; init; }

    /// <summary>The result of the last attempt, or null. A failure lasts until a backup has made up for it.</summary>
    public required BackupResult? LastResult { get; init; }

    /// <summary>The start of that attempt.</summary>
    public required DateTimeOffset? LastAttemptAt { get; init; }

    /// <summary>Explains a failed attempt.</summary>
    public required string? LastError { get; init; }

    /// <summary>The storages that a job writes the guest's backups to, or that hold some.</summary>
    public required IReadOnlyList<BackupTargetCoverage> Targets { get; init; }

    /// <summary>The task ID (UPID) of a failed, cancelled or running attempt.</summary>
    public required string? LastTask { get; init; }

    /// <summary>The gaps in the guest's backups, such as a missing job or an excluded disk.</summary>
    public required IReadOnlyList<BackupCause> Causes { get; init; }

    public required BackupCalendar Calendar { get; init; }

    /// <summary>Whether the reasons, the last error and the causes hold no untrusted text.</summary>
    internal bool IsDescriptionTrusted { get; init; }

    /// <summary>Returns the form for tools, in which a healthy target does not quote the comments of its jobs.</summary>
    internal GuestBackupCoverage WithTrustedJobNames() =>
        this with
        {
            Targets = [.. Targets.Select(target => target with { Jobs = target.TrustedJobs })],
        };
}

/// <summary>Ordered from worst to best.</summary>
public enum BackupCoverageState
{
    None,
    Failed,
    Damaged,
    Overdue,
    Unknown,
    Ok,
    Ignored,
}

public enum BackupResult
{
    Ok,
    Failed,
    Running,
    Cancelled,
}

/// <summary>Ordered from worst to best. <c>none</c> includes a guest whose backups are all unusable.</summary>
public enum BackupProtection
{
    None,
    Damaged,
    Overdue,
    Unknown,
    Ok,
    Ignored,
}

/// <summary>A guest's backups on one storage. <c>Jobs</c> names the enabled jobs that write them.</summary>
public sealed record BackupTargetCoverage(
    string Storage,
    IReadOnlyList<string> Jobs,
    BackupProtection Protection,
    DateTimeOffset? LastBackupAt,
    [Unit(UnitKind.Count)] int Copies,
    BackupResult? LastResult,
    DateTimeOffset? LastAttemptAt
)
{
    /// <summary><see cref="Jobs"/>, with the schedule and storage in place of a name that is untrusted text.</summary>
    internal IReadOnlyList<string> TrustedJobs { get; init; } = [];
}

/// <summary>A gap in a guest's backups. A guest with a current backup can still have some.</summary>
public sealed record BackupCause(BackupCauseKind Kind, string Message)
{
    /// <summary>Whether the message names a job by a comment that is untrusted text.</summary>
    internal bool QuotesJobComment { get; init; }

    /// <summary>The ID of the disabled job.</summary>
    public string? Job { get; init; }

    /// <summary>The key of the excluded disk, such as <c>scsi1</c>. Null if it cannot be included.</summary>
    public string? Disk { get; init; }
}

public enum BackupCauseKind
{
    NoJob,
    JobDisabled,
    DiskExcluded,
    SameNode,
    RestoreTestFailed,
    NotChecked,
    AllDisksExcluded,
    KeyMissing,
    JobStorage,
    JobOnOtherNode,
    NoCopyOnTarget,
}
