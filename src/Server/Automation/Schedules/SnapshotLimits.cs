using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Server.Operations.Snapshots;

namespace Jarvis.Server.Automation.Schedules;

/// <summary>Finds the schedules whose snapshots accumulate, and the arguments that limit them.</summary>
internal sealed class SnapshotLimits(ISnapshotExpirySource expiry)
{
    public const string ReplaceArgument = "replace_snapshots";

    /// <summary>Sets the retention of a scheduled snapshot that has none. Returns whether it did.</summary>
    public static bool AddRetention(string tool, JsonObject arguments)
    {
        if (tool is not ScheduledAction.SnapshotTool || arguments["keep"] is not null)
        {
            return false;
        }

        arguments["keep"] = ManagedSnapshotService.DefaultKeep;
        return true;
    }

    /// <summary>Returns the schedule's arguments with limits, or null if it needs none.</summary>
    public async Task<string?> FindLimitedArgumentsAsync(ScheduleEntity schedule, CancellationToken cancellationToken)
    {
        if (schedule.PausedReason is not null || schedule.TryGetTiming() is not { IsRecurring: true })
        {
            return null;
        }

        var safetySnapshotsExpire = await expiry.GetExpiryDaysAsync(schedule.Cluster, cancellationToken) is not null;
        return StoredArguments.Edit(schedule.Tool, schedule.GetApproval().Arguments, (tool, arguments) =>
            AddRetention(tool, arguments) || (!safetySnapshotsExpire && AddReplacement(tool, arguments))
        );
    }

    private static bool AddReplacement(string tool, JsonObject arguments)
    {
        var deletesOwnSnapshot = IsSet("delete_snapshot") && IsSet("scheduled_comparison");
        if (!ScheduledAction.IsUpdateTool(tool) || IsSet(ReplaceArgument) || deletesOwnSnapshot)
        {
            return false;
        }

        arguments[ReplaceArgument] = true;
        return true;

        bool IsSet(string name) => arguments[name]?.GetValueKind() is JsonValueKind.True;
    }
}
