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
                    $"{FormatWait((r.ReadTimestamp("at") ?? now) - now)}: {DisplayFormat.Sentence(r.ReadString("text"))}"
                ),
                DisplayFormat.MaxListed
            )
            : "You have no reminders.";

    /// <summary>Never rounds down by a whole unit: a reminder that was just set for 3 hours is due in 3 hours.</summary>
    private static string FormatWait(TimeSpan wait) =>
        wait.TotalSeconds < 30 ? "Due now"
        : wait.TotalHours < 2 ? $"In {Durations.FormatMinutes(wait.TotalSeconds)}"
        : $"In {Durations.FormatAge(wait)}";

    public static string DescribeMemories(JsonElement result)
    {
        var rows = result.ReadRows();
        return rows.Count == 0
            ? "I have no memories about that."
            : $"I found {DisplayFormat.Pluralize(rows.Count, "memory", "memories")}:\n{string.Join('\n', rows.Select(FormatMemory))}";

        static string FormatMemory(JsonElement row) =>
            $"- {PlainText.Shown(row.ReadString("text") ?? "", 300)} "
            + $"({Timestamps.Format(row.ReadTimestamp("at"))}, number {row.ReadNumber("id")})";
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
