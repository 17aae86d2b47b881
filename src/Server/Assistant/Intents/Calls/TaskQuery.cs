using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Jarvis.Safety;
using Jarvis.Server.Assistant.Answers;
using Jarvis.Server.Assistant.Loop;
using Jarvis.Server.Clusters.Activities;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.LanguageModels.ToolResults;
using Jarvis.Server.Platform.Formatting;

namespace Jarvis.Server.Assistant.Intents.Calls;

/// <summary>Filters tasks by type, state and period, and reads the logs of failed tasks for the cause.</summary>
internal static partial class TaskQuery
{
    private const int MaxListed = 6;
    private const int MaxLogs = 5;
    private const int MaxCauses = 4;
    private const int MaxLineLength = 200;

    public static bool IsFiltered(AnswerFocus focus) =>
        focus.Period is not null || focus.Details.Any(d => d is not "cause");

    public static string Describe(Intent.ToolCalls intent, JsonElement page, DateTimeOffset now)
    {
        var focus = intent.Focus;
        string?[] words =
        [
            intent.Topic is Topic.FailedTasks ? "failed" : null,
            focus.Details.Contains("running") ? "running" : null,
            string.Join(" or ", GetKinds(focus)),
            "task",
        ];
        var noun = string.Join(' ', words.Where(w => !string.IsNullOrEmpty(w)));
        var period = focus.Period is null ? "" : " in that period";
        var limit = page.ReadBoolean("more") is true
            ? $" Only the newest {page.ReadRows().Count} tasks were checked."
            : "";
        var tasks = Filter(focus, page);
        var list = tasks.Select(t =>
            $"{t.ReadString("description")} on {t.ReadString("node")}{t.InCluster()} {Timestamps.FormatAgo(t.ReadTimestamp("startedAt"), now)} "
            + $"({PlainText.Shown(t.ReadString("exitStatus") ?? t.ReadString("state") ?? "", 100)})"
        );
        return tasks.Count == 0
            ? $"There is no {noun}{period}.{limit}"
            : $"{DisplayFormat.Pluralize(tasks.Count, noun)}{period}: {DisplayFormat.List(list, MaxListed)}.{limit}";
    }

    /// <summary>The next lookup that a question about failed tasks needs; null if the answer is complete.</summary>
    public static Intent.ToolCalls? Continue(
        Intent.ToolCalls intent,
        IReadOnlyList<ToolAnswer> answers,
        IReadOnlyList<ClusterView> clusters,
        DateTimeOffset now
    )
    {
        var isBackup = GetKinds(intent.Focus).Contains("backup");
        if (
            intent is not { Topic: Topic.FailedTasks, Parts.Count: 0 }
            || !isBackup && !intent.Focus.Details.Contains("cause")
            || answers is not [{ Tool: "get_recent_tasks", Status: ToolStatus.Completed, Result: { } page }]
        )
        {
            return null;
        }

        var tasks = Filter(intent.Focus, page);
        if (tasks.Count == 0)
        {
            // A backup job that covers several guests is not listed under any of them.
            var arguments = (JsonObject)intent.Requests[0].Arguments.DeepClone();
            return isBackup && arguments.Remove("guest")
                ? intent with
                {
                    Requests = [new("get_recent_tasks", arguments)],
                }
                : null;
        }

        var logs = tasks
            .Take(MaxLogs)
            .Select(t => new ToolCallRequest(
                "get_task_log",
                new() { ["upid"] = t.ReadString("upid"), ["cluster"] = t.ReadString("cluster") }
            ));
        var formatter = new ResponseFormatter(intent with { Preamble = null }, now) { Clusters = clusters };
        return intent with
        {
            Requests = [.. logs],
            Topic = Topic.FailureCause,
            Preamble = $"{intent.Preamble} {formatter.Format(answers)}".TrimStart(),
        };
    }

    /// <summary>The distinct error lines of task logs, newest task first, with guest names next to their ids.</summary>
    public static string DescribeCauses(
        Intent.ToolCalls intent,
        IReadOnlyList<ToolAnswer> answers,
        IReadOnlyList<ClusterView> clusters
    )
    {
        var guest = intent.Target?.Guest;
        var logs = answers
            .Where(a => a.Status is ToolStatus.Completed)
            .Select(a => a.Result)
            .OfType<JsonElement>()
            .ToList();
        var causes = (
            from log in logs
            from line in log.ReadRows("lines").Select(l => l.GetString() ?? "")
            where
                line.Contains("ERROR:", StringComparison.Ordinal)
                && !line.EndsWith("job errors", StringComparison.Ordinal)
            where
                guest is null
                || GuestId().Match(line) is not { Success: true } id
                || id.Groups[1].Value == $"{guest.Vmid}"
            select AddGuestName(
                PlainText.Shown(line.Split("ERROR:", 2)[1].Trim(), MaxLineLength),
                log.ReadString("cluster")
            )
        )
            .Distinct(StringComparer.Ordinal)
            .ToList();
        // A line that another one repeats with more context adds nothing.
        causes = causes.FindAll(c => !causes.Exists(o => o != c && o.EndsWith(c, StringComparison.Ordinal)));
        // In the log of a job for several guests, a line without an ID may be about another guest.
        if (guest is not null && logs.Exists(log => TaskPhrases.FindVmid(log.ReadString("upid")) != guest.Vmid))
        {
            causes = causes.FindAll(c => GuestId().IsMatch(c));
        }

        var source =
            logs.Count == 1 ? "Log of the latest failed task" : $"Logs of the latest {logs.Count} failed tasks";
        var text = (logs.Count, causes.Count) switch
        {
            (0, _) => $"Could not read the task log: {answers[0].Text}",
            (_, 0) => $"{source}: no error{(guest is null ? " line" : $" for {guest.Name}")}.",
            _ => $"{source}: {string.Join("; ", causes.Take(MaxCauses))}.",
        };
        return $"{intent.Preamble} {text}";

        string AddGuestName(string line, string? cluster) =>
            GuestId()
                .Replace(line, id =>
                    clusters
                        .Where(c => c.Key == cluster)
                        .SelectMany(c => c.Guests)
                        .FirstOrDefault(g => $"{g.Vmid}" == id.Groups[1].Value)
                        is { } namedGuest
                        ? $"{id.Value} ({namedGuest.Name})"
                        : id.Value
                );
    }

    private static IEnumerable<string> GetKinds(AnswerFocus focus) =>
        focus.Details.Where(d => d is not ("running" or "cause"));

    private static List<JsonElement> Filter(AnswerFocus focus, JsonElement page)
    {
        var types = GetKinds(focus)
            .Select(kind =>
                kind switch
                {
                    "backup" => "vzdump",
                    "migration" => "migrate",
                    _ => kind,
                }
            )
            .ToList();
        return
        [
            .. from task in page.ReadRows()
            where
                types.Count == 0
                || types.Exists(t => task.ReadString("type")?.Contains(t, StringComparison.Ordinal) is true)
            where !focus.Details.Contains("running") || task.ReadString("state") is "running"
            where
                !(task.ReadTimestamp("endedAt") < focus.Period?.From)
                && !(task.ReadTimestamp("startedAt") >= focus.Period?.To)
            select task,
        ];
    }

    [GeneratedRegex(@"\b(?:VM|CT) ([0-9]+)\b")]
    private static partial Regex GuestId();
}
