using System.Text.Json.Serialization;
using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;

namespace Jarvis.Maintenance.Backups;

/// <summary>The facts of a failed backup of one or more guests. <c>Storage</c> is null if the task did not name it.</summary>
internal sealed record FailedBackupFacts(DateTimeOffset StartedAt, string? Upid, string Error, string? Storage)
{
    /// <summary>The VMIDs of the affected guests. Null if unknown.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<int>? Guests { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DateTimeOffset? EndedAt { get; init; }

    /// <summary>The size of the guest's last good backup.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public long? LastSizeBytes { get; init; }

    /// <summary>The free space of the storage when the failure was detected.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public long? FreeBytes { get; init; }

    /// <summary>Whether the whole job failed before it reached the guest.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsJobFailure { get; init; }

    /// <summary>The category of the explanation, which can come from the user's catalog file.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ErrorCategory? Category { get; init; }

    /// <summary>The catalog's fix, which the problem reads as <see cref="KnownErrorFacts"/>.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public OfferedFix? Offer { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public FixCommand? Command { get; init; }
}

/// <summary>The facts of a node's backup jobs that failed before they reached a guest.</summary>
internal sealed record FailedJobFacts(IReadOnlyList<FailedJobTask> Tasks);

internal sealed record FailedJobTask(string Upid, DateTimeOffset StartedAt, DateTimeOffset? EndedAt, string Error);
