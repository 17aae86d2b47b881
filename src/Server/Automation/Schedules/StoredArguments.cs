using System.Text.Json.Nodes;
using Jarvis.Safety;

namespace Jarvis.Server.Automation.Schedules;

/// <summary>Keeps a schedule to what its approver saw, where the default of a later argument would make it do more.</summary>
internal static class StoredArguments
{
    /// <summary>An approval stores every default, so it lacks an argument only if it is older than the argument.</summary>
    public static ScheduleApproval WithEarlierBehavior(ScheduleApproval approval)
    {
        if (
            approval.Tool is not "safe_update_guest"
            || JsonNode.Parse(approval.Arguments) is not JsonObject arguments
            || arguments.ContainsKey("backup_fallback")
        )
        {
            return approval;
        }

        arguments["backup_fallback"] = false;
        arguments["apt_only"] = true;
        return approval with { Arguments = arguments.ToJsonString() };
    }
}
