using Jarvis.Platform.Core;

namespace Jarvis.Automation.Schedules;

/// <summary>A schedule that still has runs, or that is paused.</summary>
/// <param name="Id">The schedule's ID.</param>
/// <param name="Tool">The scheduled tool.</param>
/// <param name="Cluster">The cluster's key, or empty.</param>
/// <param name="Targets">The display names of the targets, separated by commas.</param>
/// <param name="Resources">The references of its guests, nodes and storages.</param>
/// <param name="Description">The timing in words.</param>
/// <param name="Timing">Null if the server does not know the time zone.</param>
/// <param name="Paused">Whether the schedule is paused.</param>
internal sealed record ScheduleSummary(
    string Id,
    string Tool,
    string Cluster,
    string Targets,
    IReadOnlyList<string> Resources,
    string Description,
    ScheduleTiming? Timing,
    bool Paused
);
