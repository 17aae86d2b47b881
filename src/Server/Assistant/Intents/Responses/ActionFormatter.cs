using System.Text.Json.Nodes;
using Jarvis.Safety;
using Jarvis.Server.Assistant.Actions;
using Jarvis.Server.Assistant.Loop;

namespace Jarvis.Server.Assistant.Intents.Responses;

/// <summary>Describes the outcomes of actions.</summary>
internal static class ActionFormatter
{
    public static string DescribeActionOutcome(ToolAnswer answer, ToolCallRequest? call)
    {
        var description = call is null ? answer.Tool : DescribeCall(call);
        return answer.Status switch
        {
            ToolStatus.Completed when answer.Tool is "remember" or "forget" => MemoryFormatter.DescribeMemoryChange(answer, call),
            ToolStatus.Completed => $"Done: {description}.{DescribeActionDetails(answer)}",
            ToolStatus.AwaitingApproval => DescribeApproval(answer.Approval!),
            ToolStatus.Running => $"In progress: {description}. I will report the result here.",
            ToolStatus.Queued => $"Queued: {description}.",
            ToolStatus.Refused when answer.Verdict is ActionStep.SkippedVerdict =>
                $"Not run: {description}. {answer.Text}",
            ToolStatus.Refused when answer.Verdict is "DENY_STATE" => $"Cannot {description}: {answer.Text}",
            ToolStatus.Unknown => $"The outcome of “{description}” is unknown: {answer.Text}",
            ToolStatus.Failed => $"Failed to {description}: {answer.Text}",
            _ => $"I was not allowed to {description}: {answer.Text}",
        };
    }

    /// <summary>
    /// Summarizes an upgrade with counts only, and says whether a restart is needed. Returns null for any other call.
    /// </summary>
    public static string? DescribeUpgrade(ToolAnswer answer)
    {
        if (answer is not { Tool: "upgrade_node" or "upgrade_container", Status: ToolStatus.Completed, Result: { } report })
        {
            return null;
        }

        var changed = DisplayFormat.Pluralize(report.ReadRows("packages").Count + report.CountOmittedRows(), "package");
        var keptBack = report.ReadRows("keptBack").Count is > 0 and var count ? $", {count} kept back" : "";
        var restartNote = report.ReadBoolean("needsRestart") switch
        {
            true => " It needs a restart.",
            false => "",
            null => " It is unknown whether a restart is needed.",
        };
        return $" {changed} changed{keptBack}.{restartNote}";
    }

    /// <summary>
    /// Describes a call as an imperative phrase, such as "restart jellyfin", for use in offers and results.
    /// </summary>
    public static string DescribeCall(ToolCallRequest call)
    {
        var (guest, name, node) = (GetArgument("guest"), GetArgument("name"), GetArgument("node"));
        return call.Tool switch
        {
            "create_snapshot" => $"create snapshot {name} of {guest}",
            "rollback_snapshot" => $"roll back {guest} to snapshot {name}",
            "delete_snapshot" => $"delete snapshot {name} of {guest}",
            "backup_guest" => $"back up {guest}",
            "migrate_guest" => $"migrate {guest} to {GetArgument("target_node")}",
            "clone_guest" => $"clone {guest} as {name}",
            "update_guest" =>
                $"change {guest} ({string.Join(", ", call.Arguments.Where(a => a.Key is not ("guest" or "cluster")).Select(a => $"{a.Key} {a.Value}"))})",
            "resize_disk" => $"add {GetArgument("add_gib")} GiB to {GetArgument("disk")} of {guest}",
            "reboot_node" => $"restart node {node}",
            "upgrade_node" =>
                $"upgrade the packages of {node}{(GetArgument("reboot_if_needed") is "true" ? " and restart it if needed" : "")}",
            "upgrade_container" => $"upgrade the packages of {guest}",
            "refresh_updates" => $"check for updates on {node}",
            "restart_service" => $"restart {GetArgument("service")} on {node}",
            "wake_node" => $"power on node {node}",
            "evacuate_node" => $"migrate all guests off {node}",
            "remove_node" => $"remove node {node}",
            "unlock_guest" => $"unlock {guest}",
            "set_reminder" => $"remind you on {GetArgument("at")[..10]} at {GetArgument("at")[11..16]} UTC",
            "remember" => $"remember “{GetArgument("text").TrimEnd('.')}”",
            "forget" => GetArgument("undo") is "true"
                ? $"restore memory {GetArgument("id")}"
                : $"forget memory {GetArgument("id")}",
            "lock_door" or "unlock_door" => $"{call.Tool[..^5]} the {GetArgument("door")}",
            "set_thermostat" =>
                $"set the {GetArgument("thermostat")} to {GetArgument(call.Arguments.ContainsKey("temperature") ? "temperature" : "mode")}",
            "call_home_service" => GetArgument("service") switch
            {
                "turn_on" or "turn_off" => $"turn the {GetArgument("entity")} {GetArgument("service")[5..]}",
                "open_cover" or "close_cover" => $"{GetArgument("service")[..^6]} the {GetArgument("entity")}",
                var other => $"call {other} on {GetArgument("entity")}",
            },
            "bulk_guests" =>
                $"{(GetArgument("action") switch { "shutdown" => "shut down", "backup" => "back up", var action => action })} {DescribeSelector(call.Arguments["selector"])}",
            var tool when tool.Split('_') is [var verb, "vm" or "container"] =>
                $"{(verb == "shutdown" ? "shut down" : verb)} {guest}",
            _ => call.Tool,
        };

        string GetArgument(string key) => call.Arguments[key]?.ToString() ?? "";
    }

    private static string DescribeApproval(Approval approval)
    {
        var keywordNote = approval.KeywordRequired ? " The approval keyword is required." : "";
        return $"That needs your approval: {approval.Plan.Summary.TrimEnd('.')}.{keywordNote}";
    }

    private static string DescribeActionDetails(ToolAnswer answer)
    {
        if (answer.Result is { } result && result.ReadString("name") is { } name && answer.Tool is "create_snapshot")
        {
            return $" The snapshot is called {name}.";
        }

        return DescribeUpgrade(answer) ?? (answer.Text is { Length: > 0 and < 400 } text ? $" {text}" : "");
    }

    private static string DescribeSelector(JsonNode? selector) =>
        selector?.AsObject().FirstOrDefault() switch
        {
            { Key: "node", Value: { } node } => $"all guests on {node}",
            { Key: "tag", Value: { } tag } => $"all guests tagged {tag}",
            { Key: "pool", Value: { } pool } => $"all guests in the pool {pool}",
            { Key: "names", Value: JsonArray names } => DisplayFormat.List(names.Select(n => $"{n}")),
            _ => "guests",
        };
}
