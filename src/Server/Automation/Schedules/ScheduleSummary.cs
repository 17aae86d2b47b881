namespace Jarvis.Server.Automation.Schedules;

/// <summary>A schedule that still has runs, or that is paused.</summary>
/// <param name="Id">The schedule's ID.</param>
/// <param name="Tool">The scheduled tool.</param>
/// <param name="Cluster">The cluster's key, or empty.</param>
/// <param name="Targets">The display names of the targets, separated by commas.</param>
/// <param name="Timing">The timing in words.</param>
/// <param name="Paused">Whether the schedule is paused.</param>
internal sealed record ScheduleSummary(
    string Id,
    string Tool,
    string Cluster,
    string Targets,
    string Timing,
    bool Paused
);
