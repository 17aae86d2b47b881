using System.Text.Json;
using Jarvis.Safety;
using Jarvis.Server.Assistant.Intents;
using Jarvis.Server.LanguageModels.ToolResults;
using Jarvis.Server.Platform.Formatting;

namespace Jarvis.Server.Assistant.Answers.Formatters;

/// <summary>Describes tasks, task logs and events.</summary>
internal sealed class ActivityFormatter(Intent.ToolCalls intent, DateTimeOffset now)
{
    public string DescribeTasks(JsonElement result)
    {
        var rows = result.ReadRows();
        if (rows.Count == 0)
        {
            return $"{(intent.Topic is Topic.FailedTasks ? "There are no failed tasks" : "There are no tasks")} "
                + $"in the Proxmox task history.{result.DescribeUnavailable()}";
        }

        var atLeast = result.ReadBoolean("more") is true ? "At least " : "";
        var count = DisplayFormat.Pluralize(rows.Count, "task");
        var heading = intent.Topic is Topic.FailedTasks ? $"{atLeast}{count} failed" : $"The last {count}";
        return $"{heading}: {DisplayFormat.List(rows.Select(FormatTask), 6)}.{result.DescribeUnavailable()}";

        string FormatTask(JsonElement row)
        {
            var status = row.ReadString("state") is "ok"
                ? ""
                : $" ({PlainText.Shown(row.ReadString("exitStatus") ?? row.ReadString("state") ?? "", 100)})";
            var age = Timestamps.FormatAgo(row.ReadTimestamp("startedAt"), now);
            return $"{row.ReadString("description")} on {row.ReadString("node")}{row.InCluster()} {age}{status}";
        }
    }

    public static string DescribeTaskLog(JsonElement result)
    {
        var status = result.ReadString("exitStatus") ?? result.ReadString("state");
        var lines = result.ReadRows("lines").TakeLast(10).Select(l => PlainText.Shown(l.GetString() ?? "", 200));
        var cause =
            result.TryGetProperty("explanation", out var explanation) && explanation.ReadString("cause") is { } text
                ? $" {text} {explanation.ReadString("nextStep")}"
                : "";
        return $"{result.ReadString("description")}: {status}.{cause} Last log lines:\n{string.Join('\n', lines)}";
    }

    public string DescribeEvents(JsonElement result)
    {
        var rows = result.ReadRows("activities");
        var arguments = intent.Requests[0].Arguments;
        var noun = intent.Topic is Topic.PastProblems ? "warning" : "event";
        var scope =
            (intent.Target is { } target && arguments.ContainsKey("target") ? $" for {target.Called}" : "")
            + (arguments["from"] is null ? "" : " in that period");
        if (rows.Count == 0)
        {
            return $"The event log has no {noun}s{scope}.";
        }

        var heading = DisplayFormat.Capitalize($"{noun}s{scope}, newest first:");
        var hasMore = result.ReadNumber("next") is not null || result.ReadNumber("activitiesNotShown") > 0;
        var ending = hasMore ? "\n\nThe Activity page lists the earlier ones." : "";
        return $"{heading}\n{string.Join('\n', rows.Select(FormatActivity))}{ending}";

        string FormatActivity(JsonElement row) =>
            $"- {DisplayFormat.Capitalize(Timestamps.FormatAgo(row.ReadTimestamp("at"), now))}{row.InCluster()}: "
            + PlainText.Shown($"{row.ReadString("text")} {row.ReadString("problem")}".TrimEnd(), 300);
    }
}
