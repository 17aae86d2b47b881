namespace Jarvis.Automation.Schedules;

/// <summary>A run of a schedule. It outlives the schedule.</summary>
internal sealed class ScheduleRunRow
{
    public long Id { get; set; }
    public required string ScheduleId { get; set; }
    public required string Cluster { get; set; }
    public required string Tool { get; set; }
    public required string Targets { get; set; }
    public required DateTimeOffset DueAt { get; set; }
    public DateTimeOffset? FinishedAt { get; set; }
    public required ScheduleRunStatus Status { get; set; }
    public string? Message { get; set; }
    public string? AuditId { get; set; }

    /// <summary>
    /// The latest start of a run that is still waiting. Null once the run may have changed something.
    /// </summary>
    public DateTimeOffset? WaitUntil { get; set; }

    /// <summary>Names the guests or updates that the run left out.</summary>
    public string? Warning { get; set; }
}
