using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Safety;
using Jarvis.Server.Assistant.Actions;
using Jarvis.Server.Assistant.Intents.Calls;
using Jarvis.Server.Assistant.Loop;

namespace Jarvis.Server.Assistant.Intents.Responses;

/// <summary>Turns tool results into a short chat answer that starts with the fact that the user asked for.</summary>
internal sealed partial class ResponseFormatter(Intent.ToolCalls intent, DateTimeOffset now)
{
    /// <summary>Formats the answer. The tool results must be in the order of the calls.</summary>
    public string Format(IReadOnlyList<ToolAnswer> answers)
    {
        if (intent.Parts.Count > 0)
        {
            return DescribeParts(answers);
        }

        if (intent.Focus.Query is { } query)
        {
            return new GuestQueryAnswer(query, now).Describe(answers);
        }

        var text = new StringBuilder();
        if (intent.Preamble is { } preamble)
        {
            text.Append(preamble).Append(' ');
        }

        if (intent.Action is not null)
        {
            text.AppendJoin(
                ' ',
                answers.Select(
                    (a, i) => DescribeActionOutcome(a, i < intent.Requests.Count ? intent.Requests[i] : null)
                )
            );
        }
        else
        {
            var failures = answers.Where(a => a.Status is not ToolStatus.Completed).ToList();
            var completed = answers.Where(a => a.Status is ToolStatus.Completed).ToList();
            if (completed.Count > 0)
            {
                text.AppendJoin(
                    ' ',
                    completed
                        .SelectMany(a => DetailAnswer.Describe(intent, a, now))
                        .Prepend(DescribeReadResults(completed))
                );
            }

            foreach (var failure in failures)
            {
                text.Append(text.Length > 0 && text[^1] != ' ' ? " " : "").Append(DescribeReadFailure(failure));
            }
        }

        return text.ToString().Trim();
    }

    private string DescribeParts(IReadOnlyList<ToolAnswer> answers)
    {
        var (texts, offset) = (new List<string>(), 0);
        foreach (var part in intent.Parts)
        {
            texts.Add(new ResponseFormatter(part, now).Format([.. answers.Skip(offset).Take(part.Requests.Count)]));
            offset += part.Requests.Count;
        }

        return string.Join(' ', texts.Distinct(StringComparer.Ordinal));
    }

    private static string DescribeActionOutcome(ToolAnswer answer, ToolCallRequest? call)
    {
        var description = call is null ? answer.Tool : DescribeCall(call);
        return answer.Status switch
        {
            ToolStatus.Completed when answer.Tool is "remember" or "forget" => DescribeMemoryChange(answer, call),
            ToolStatus.Completed => $"Done: {description}.{DescribeActionDetails(answer)}",
            ToolStatus.AwaitingApproval => $"That needs your approval: "
                + $"{answer.Approval!.Plan.Summary.TrimEnd('.')}.{(answer.Approval.KeywordRequired ? " The approval keyword is required." : "")}",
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

    private static string DescribeReadFailure(ToolAnswer answer) =>
        answer.Status switch
        {
            ToolStatus.Refused => $"I was not allowed to look that up ({answer.Tool}): {answer.Text}",
            ToolStatus.Running => $"The lookup ({answer.Tool}) is still running.",
            _ => $"The lookup failed ({answer.Tool}): {answer.Text}",
        };

    private static string DescribeActionDetails(ToolAnswer answer) =>
        answer.Result is { } result && result.ReadString("name") is { } name && answer.Tool is "create_snapshot"
            ? $" The snapshot is called {name}."
            : DescribeUpgrade(answer) ?? (answer.Text is { Length: > 0 and < 400 } text ? $" {text}" : "");

    /// <summary>
    /// Summarizes an upgrade with counts only, and says whether a restart is needed. Returns null for any other call.
    /// </summary>
    public static string? DescribeUpgrade(ToolAnswer answer) =>
        answer is not { Tool: "upgrade_node" or "upgrade_container", Status: ToolStatus.Completed, Result: { } report }
            ? null
            : $" {DisplayFormat.Pluralize(report.ReadRows("packages").Count + (int)(report.ReadNumber("notShown") ?? 0), "package")} "
                + $"changed{(report.ReadRows("keptBack").Count is > 0 and var keptBackCount ? $", {keptBackCount} kept back" : "")}."
                + report.ReadBoolean("needsRestart") switch
                {
                    true => " It needs a restart.",
                    false => "",
                    null => " It is unknown whether a restart is needed.",
                };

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
                $"{(GetArgument("action") is "shutdown" ? "shut down" : GetArgument("action") is "backup" ? "back up" : GetArgument("action"))} {DescribeSelector(call.Arguments["selector"])}",
            var tool when tool.Split('_') is [var verb, "vm" or "container"] =>
                $"{(verb == "shutdown" ? "shut down" : verb)} {guest}",
            _ => call.Tool,
        };

        string GetArgument(string key) => call.Arguments[key]?.ToString() ?? "";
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

    private string DescribeReadResults(List<ToolAnswer> answers)
    {
        var first = answers[0];
        if (first.Result is not { } result)
        {
            return first.Text is { Length: > 0 } text ? PlainText.Shown(text, 1_500) : "There are no results.";
        }

        // If the message names several guests or nodes, each one is described.
        if (
            intent.OtherTargets.Count > 0
            && first.Tool is "get_guest_status" or "get_node_status" or "get_guest_config" or "get_snapshots"
        )
        {
            return string.Join(
                ' ',
                answers
                    .Where(a => a.Tool == first.Tool && a.Result is not null)
                    .Select(a => a.Result!.Value)
                    .Select(r =>
                        first.Tool switch
                        {
                            "get_guest_status" => DescribeGuest(r, default),
                            "get_node_status" => DescribeNode(r, default),
                            "get_snapshots" => DescribeSnapshots(r),
                            _ => DescribeConfig(r),
                        }
                    )
            );
        }

        return first.Tool switch
        {
            "get_guest_status" => DescribeGuest(
                result,
                answers.Skip(1).Select(a => a.Result).OfType<JsonElement>().FirstOrDefault()
            ),
            "get_node_status" => DescribeNode(
                result,
                answers.Skip(1).Select(a => a.Result).OfType<JsonElement>().FirstOrDefault()
            ),
            "get_cluster_status" => DescribeClusters(
                result,
                answers.Skip(1).Select(a => a.Result).OfType<JsonElement>().FirstOrDefault()
            ),
            "get_cluster_resources" when intent.Topic is Topic.Capacity => CapacityQuery.Describe(intent, result)
                + result.DescribeTruncation()
                + DescribeUnavailable(result),
            "get_cluster_resources" => DescribeResources(result),
            "get_vms" or "get_containers" => DescribeGuestList(
                [.. answers.SelectMany(a => a.Result!.Value.ReadRows())],
                answers.Sum(a => (int)(a.Result!.Value.ReadNumber("notShown") ?? 0)),
                answers
            ),
            "get_storage" => DescribeStorages(result) + result.DescribeTruncation(),
            "get_storage_content" => DescribeStorageContent([.. answers.Select(a => a.Result!.Value)])
                + DescribeTemplates(),
            "get_guest_config" => DescribeConfig(result),
            "get_snapshots" => DescribeSnapshots(result),
            "get_backups" => DescribeBackups(result),
            "get_recent_tasks" when TaskQuery.IsFiltered(intent.Focus) => TaskQuery.Describe(intent, result, now)
                + DescribeUnavailable(result),
            "get_recent_tasks" => DescribeTasks(result),
            "get_task_log" => DescribeTaskLog(result),
            "get_events" => DescribeEvents(result),
            "get_incidents" when intent.Topic is Topic.Approvals => PendingApprovals.Describe(result),
            "get_alerts" or "get_incidents" => DescribeProblems(answers),
            "get_metrics_history" => DescribeMetricHistory(result),
            "find_resource" => DescribeSearchResults(result),
            "get_spend" => DescribeSpending(result),
            "list_reminders" => DescribeReminders(result),
            "recall" => DescribeMemories(result),
            "get_who_is_home" => DescribePresence(result),
            "get_presence_history" => DescribePresenceHistory(result),
            "get_thermostat_status" => DescribeThermostats(result),
            "get_lock_status" => DescribeLocks(result),
            "whos_at_door" or "query_nvr_detections" or "get_unknown_visitors" => DescribeDetections(result),
            "get_recognized_faces" => DescribeFaces(result),
            "get_camera_snapshot" => DescribeCameraSnapshots(answers),
            "show_live_feed" or "close_live_feed" => DescribeLiveFeed(result),
            "get_entity_state" => DescribeEntities(answers),
            "get_cluster_at" => string.Join(
                ' ',
                result.ValueKind is JsonValueKind.Array
                    ? result.EnumerateArray().Select(DescribePastState)
                    : [DescribePastState(result)]
            ),
            _ => DescribeNodeResults(first.Tool, answers),
        };
    }

    private static string DescribeUnavailable(JsonElement result) =>
        result.ReadRows("unread") is { Count: > 0 } rows
            ? $" Could not read {ResultTotals.JoinLimited(" ", rows.Select(r => $"{r.ReadString("what")}: {r.ReadString("why")}"), MaxListedProblems)}"
            : "";
}
