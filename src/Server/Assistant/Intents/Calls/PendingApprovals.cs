using System.Text.Json;
using Jarvis.Safety;
using Jarvis.Server.Assistant.Answers;
using Jarvis.Server.Assistant.Intents.Parsing;
using Jarvis.Server.LanguageModels.ToolResults;
using Jarvis.Server.Platform.Formatting;

namespace Jarvis.Server.Assistant.Intents.Calls;

/// <summary>Recognizes and answers questions about what awaits approval.</summary>
internal static class PendingApprovals
{
    private const int MaxIncidents = 100;
    private const int MaxListed = 5;

    private static readonly string[] Subjects = WordLists.Get("approval-subjects");
    private static readonly string[] WaitingWords = WordLists.Get("waiting-words");
    private static readonly string[] Openings =
        "what,which,is,are,any,anything,do i,does anything,how many,show,list,pending,proposed".Split(',');

    public static Intent.ToolCalls? Parse(TokenizedText input)
    {
        var isTopic =
            input.HasPhrase(Subjects) || (input.HasAny("approval", "approvals") && input.HasAny(WaitingWords));
        return isTopic && input.StartsWithAny(Openings) && !input.HasAny("if")
            ? new([new("get_incidents", new() { ["limit"] = MaxIncidents })], Topic.Approvals, true)
            : null;
    }

    /// <summary>No tool lists other approval requests, because viewers may call every read tool.</summary>
    public static string Describe(JsonElement incidents)
    {
        var fixes = incidents
            .ReadRows()
            .Select(row => row.ReadString("proposal") is { } fix ? row.PrefixCluster(fix) : null)
            .OfType<string>()
            .ToList();
        var listed = string.Join("; ", fixes.Take(MaxListed).Select(fix => PlainText.Shown(fix, 200).TrimEnd('.')));
        var more = fixes.Count > MaxListed ? $"; and {fixes.Count - MaxListed} more" : "";
        var scope = incidents.ReadNumber("notShown") > 0 ? $" among the newest {MaxIncidents} incidents" : "";
        var answer =
            fixes.Count == 0
                ? $"No proposed fix awaits approval{scope}."
                : $"{DisplayFormat.Pluralize(fixes.Count, "proposed fix awaits", "proposed fixes await")} approval{scope}: {listed}{more}.";
        return $"{answer} The Approvals panel also lists requests from chat, MCP and the API.";
    }
}
