using System.Text.Json.Serialization;
using Jarvis.Server.Clusters.KnownErrors;
using Jarvis.Server.Monitoring.Alerts;

namespace Jarvis.Server.Backups.Evaluation;

/// <summary>The facts of a failed backup of one or more guests. <c>Storage</c> is null if the task did not name it.</summary>
internal sealed record FailedBackupFacts(DateTimeOffset StartedAt, string? Upid, string Error, string? Storage)
    : IAlertFacts<FailedBackupFacts>
{
    /// <summary>The VMIDs of the affected guests. Null in alerts of earlier releases.</summary>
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

    public static FailedBackupFacts? FromLegacyEvidence(IReadOnlyList<Evidence> evidence) =>
        evidence is [{ At: { } startedAt } error, ..]
            ? new(
                startedAt,
                AlertFacts.FindLegacyValue(evidence, "task"),
                error.Value,
                AlertFacts.FindLegacyValue(evidence, "storage")
            )
            : null;
}

/// <summary>The facts of a node's backup jobs that failed before they reached a guest.</summary>
internal sealed record FailedJobFacts(IReadOnlyList<FailedJobTask> Tasks) : IAlertFacts<FailedJobFacts>
{
    // Each task was a pair: its error, then its ID.
    public static FailedJobFacts FromLegacyEvidence(IReadOnlyList<Evidence> evidence)
    {
        List<FailedJobTask> tasks = [];
        foreach (var pair in evidence.Chunk(2))
        {
            if (pair is [{ Label: "backup job", At: { } endedAt } error, var task])
            {
                tasks.Add(new(task.Value, task.At ?? endedAt, endedAt, error.Value));
            }
        }

        return new(tasks);
    }
}

internal sealed record FailedJobTask(string Upid, DateTimeOffset StartedAt, DateTimeOffset? EndedAt, string Error);
