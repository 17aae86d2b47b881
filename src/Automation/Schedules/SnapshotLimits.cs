using System.Text.Json.Nodes;

namespace Jarvis.Automation.Schedules;

/// <summary>Finds the schedules whose snapshots accumulate, and the arguments that limit them.</summary>
internal static class SnapshotLimits
{
    [Limit("Snapshots per guest that a schedule keeps by default")]
    public const int DefaultKeep = 7;

    /// <summary>Sets the retention of a scheduled snapshot that has none. Returns whether it did.</summary>
    public static bool AddRetention(string tool, JsonObject arguments)
    {
        if (tool is not ScheduledAction.SnapshotTool || arguments["keep"] is not null)
        {
            return false;
        }

        arguments["keep"] = DefaultKeep;
        return true;
    }

    /// <summary>Returns the schedule's arguments with limits, or null if it needs none.</summary>
    public static string? FindLimitedArguments(StoredSchedule schedule) =>
        schedule.PausedReason is null && schedule.TryGetTiming() is { IsRecurring: true }
            ? StoredArguments.Edit(schedule.Tool, schedule.Approval.Arguments, AddRetention)
            : null;
}
