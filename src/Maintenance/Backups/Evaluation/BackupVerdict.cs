using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;

namespace Jarvis.Maintenance.Backups;

/// <summary>The evaluator's result for one guest: its coverage, and the facts behind its alerts and recommendations.</summary>
internal sealed record BackupVerdict(GuestView Guest, GuestBackupCoverage Coverage)
{
    /// <summary>The newest failure that no later backup has made up for.</summary>
    public BackupAttempt? Failure { get; init; }

    /// <summary>Whether a job is going to repeat the failed backup.</summary>
    public bool IsFailureScheduled { get; init; }

    /// <summary>Set if all backups are overdue, or those on one job's storage.</summary>
    public AlertCondition? Overdue { get; init; }

    /// <summary>The storage whose backups are overdue. Meaningful only with <see cref="Overdue"/>.</summary>
    public string? OverdueStorage { get; init; }

    public AlertCondition? FailedVerification { get; init; }

    /// <summary>The storage that holds the damaged backup.</summary>
    public string? FailedVerificationStorage { get; init; }

    public AlertCondition? FailedRestoreTest { get; init; }

    public AlertCondition? MissingKey { get; init; }

    /// <summary>The storage that lacks the key.</summary>
    public string? MissingKeyStorage { get; init; }

    /// <summary>Describes a guest without a usable backup, or with only one old one that no job renews.</summary>
    public string? Missing { get; init; }

    /// <summary>Describes a guest that has backups, but none on the storage of one of its enabled jobs.</summary>
    public string? MissingCopy { get; init; }

    /// <summary>Whether the jobs and their storages could be read, so that <see cref="MissingCopy"/> is reliable.</summary>
    public bool AreTargetsKnown { get; init; }

    /// <summary>Whether a storage that could change the verdict was not readable.</summary>
    public bool IsIncomplete { get; init; }
}
