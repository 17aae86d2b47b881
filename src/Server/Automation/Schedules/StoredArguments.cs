using System.Text.Json.Nodes;
using Jarvis.Safety;
using Jarvis.Server.Automation.Jobs;

namespace Jarvis.Server.Automation.Schedules;

/// <summary>Keeps a schedule to what its approver saw, where the default of a later argument would make it do more.</summary>
internal static class StoredArguments
{
    /// <summary>An approval stores every default, so it lacks an argument only if it is older than the argument.</summary>
    public static ScheduleApproval WithEarlierBehavior(ScheduleApproval approval) =>
        approval with
        {
            Arguments = Edit(approval.Tool, approval.Arguments, AddEarlierDefaults) ?? approval.Arguments,
            Steps = approval.Steps?.Select(WithEarlierBehavior).ToList(),
        };

    /// <summary>Edits the arguments of a call, or those of each step of a job. Returns null if no edit changed any.</summary>
    public static string? Edit(string tool, string arguments, Func<string, JsonObject, bool> edit)
    {
        var root = JsonNode.Parse(arguments)!.AsObject();
        var isChanged = edit(tool, root);
        if (tool is JobTools.RunTool)
        {
            foreach (var step in root["steps"]!.AsArray())
            {
                isChanged |= step!["args"] is JsonObject stepArguments && edit($"{step["tool"]}", stepArguments);
            }
        }

        return isChanged ? root.ToJsonString() : null;
    }

    private static bool AddEarlierDefaults(string tool, JsonObject arguments)
    {
        var lacksComparison = tool is "safe_update_guest" && arguments.TryAdd("scheduled_comparison", false);
        if (!ScheduledAction.IsUpdateTool(tool) || !arguments.TryAdd(SnapshotLimits.ReplaceArgument, false))
        {
            return lacksComparison;
        }

        if (tool is "safe_update_guest" && arguments.TryAdd("backup_fallback", false))
        {
            arguments["apt_only"] = true;
        }

        return true;
    }
}
