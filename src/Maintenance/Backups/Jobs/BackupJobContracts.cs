using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Backups;

/// <summary>The backup jobs of the clusters that could be read, and the clusters that could not.</summary>
public sealed record BackupJobList(
    IReadOnlyList<BackupJobView> Items,
    IReadOnlyList<UnavailableBackupSource> Unavailable
) : IQuotingResult
{
    public bool QuotesUntrustedText() =>
        Unavailable.Count > 0 || Items.Any(job => ScheduledBackup.IsFreeText(job.Comment));
}

/// <summary>A backup job. It selects a pool, a list of guests, or all guests except some.</summary>
public sealed record BackupJobView
{
    public required string Cluster { get; init; }
    public required string Id { get; init; }

    /// <summary>The job's comment, or else its schedule and storage.</summary>
    public required string Name { get; init; }
    public required bool Enabled { get; init; }

    /// <summary>A calendar event such as <c>mon..fri 21:00</c>, in the nodes' time zone.</summary>
    public required string Schedule { get; init; }
    public required DateTimeOffset? NextRunAt { get; init; }

    /// <summary>Null if the job uses the node's default or a directory.</summary>
    public required string? Storage { get; init; }

    /// <summary>snapshot, suspend or stop.</summary>
    public required string Mode { get; init; }

    /// <summary>Null if the job runs on every node.</summary>
    public required string? Node { get; init; }
    public required bool All { get; init; }
    public required string? Pool { get; init; }

    [Unit(UnitKind.GuestId)]
    public required IReadOnlyList<int> Guests { get; init; }

    [Unit(UnitKind.GuestId)]
    public required IReadOnlyList<int> Exclude { get; init; }

    /// <summary>The number of existing guests that the job selects.</summary>
    [Unit(UnitKind.Count)]
    public required int GuestCount { get; init; }

    /// <summary>Such as <c>keep-daily=7,keep-weekly=4</c>. Null if the storage's retention applies.</summary>
    public required string? Retention { get; init; }
    public required string? Comment { get; init; }

    /// <summary>The job has an option with which only root@pam may start it, such as a hook script.</summary>
    public bool OnlyRootCanRun { get; init; }

    /// <summary>The job writes to a folder instead of a storage, so only root@pam may change it.</summary>
    public bool OnlyRootCanEdit { get; init; }
}
