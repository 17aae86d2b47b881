using System.Text.Json;
using Jarvis.Safety;
using Jarvis.Server.Assistant.Intents;
using Jarvis.Server.Assistant.Loop;
using Jarvis.Server.LanguageModels.ToolResults;
using Jarvis.Server.Platform.Formatting;

namespace Jarvis.Server.Assistant.Answers.Formatters;

/// <summary>Describes memories and reminders.</summary>
internal sealed class MemoryFormatter(DateTimeOffset now)
{
    public string DescribeReminders(JsonElement result) =>
        result.ReadRows() is { Count: > 0 } rows
            ? ResultTotals.JoinLimited(
                " ",
                rows.Select(r =>
                    $"In {Durations.Format((r.ReadTimestamp("at") ?? now) - now)}: {DisplayFormat.Sentence(r.ReadString("text"))}"
                ),
                DisplayFormat.MaxListed
            )
            : "You have no reminders.";

    public static string DescribeMemories(JsonElement result)
    {
        var rows = result.ReadRows();
        return rows.Count == 0
            ? "I have no memories about that."
            : $"I found {DisplayFormat.Pluralize(rows.Count, "memory", "memories")}:\n{string.Join('\n', rows.Select(FormatMemory))}";

        static string FormatMemory(JsonElement row) =>
            $"- {PlainText.Shown(row.ReadString("text") ?? "", 300)} "
            + $"({Timestamps.FormatDate(row.ReadTimestamp("at"))}, number {row.ReadNumber("id")})";
    }

    public static string DescribeMemoryChange(ToolAnswer answer, ToolCallRequest? call)
    {
        if (answer.Tool is "remember")
        {
            return answer.Result?.ReadBoolean("proposed") is true
                ? "Saved as a proposed memory. Accept it under Settings → Memory."
                : "I'll remember that.";
        }

        if (call?.Arguments["undo"] is null)
        {
            return "Deleted that memory. Say “undo that” within a day to restore it.";
        }

        return "Restored that memory.";
    }
}
