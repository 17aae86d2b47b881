using System.Text.Json;
using Jarvis.Safety;

namespace Jarvis.Assistant.Chat;

/// <summary>Reads the state of a request from the stored lines of its conversation, which outlast a restart.</summary>
internal static class RequestLog
{
    /// <summary>Returns each change after the line, in the order of the calls and with its latest status.</summary>
    public static List<ChatToolLine> GetChanges(IReadOnlyList<ChatLine> lines, int afterLine, ToolCatalogue catalogue)
    {
        var outcomes = lines.Where(line => line.Role is "outcome").SelectMany(line => line.Tools).ToList();
        var changes = lines
            .Where(line => line.Role is "assistant" && line.Number > afterLine)
            .SelectMany(line => line.Tools)
            .Where(call => catalogue.Find(call.Name) is { OnlyReads: false })
            .Select(call => outcomes.Find(call.IsSameRun) ?? call)
            .ToList();

        // A skipped call that the model has made again is one change.
        return [.. changes.Where((call, index) => !changes.Skip(index + 1).Any(later => Repeats(later, call)))];
    }

    /// <summary>Returns the model's answer that made this call, or null if no model did or the user stopped the answer.</summary>
    public static ChatLine? FindAnswerToContinue(IReadOnlyList<ChatLine> lines, ChatToolLine call) =>
        lines.LastOrDefault(line => line.Role is "assistant" && line.Tools.Any(call.IsSameRun)) is { } answer
        && IsModelAnswer(answer)
        && answer.Details?.Stopped is not true
            ? answer
            : null;

    /// <summary>Returns the number of the user's message that began the request of this answer, or 0.</summary>
    /// <remarks>A "yes" in between is answered without a model, so it begins no request.</remarks>
    public static int FindStart(IReadOnlyList<ChatLine> lines, ChatLine answer) =>
        lines
            .Zip(lines.Skip(1))
            .Where(pair => pair.First.Role is "user" && pair.Second.Number <= answer.Number)
            .Where(pair => IsModelAnswer(pair.Second))
            .Select(pair => pair.First.Number)
            .LastOrDefault();

    /// <summary>Says which changes were done and verified, and which were not. It quotes no output.</summary>
    public static string Summarize(IReadOnlyList<ChatToolLine> changes, Func<string, JsonElement, string> describe) =>
        string.Join(
            ' ',
            changes
                .GroupBy(GetLabel)
                .Select(group => $"{group.Key}: {string.Join("; ", group.Select(c => describe(c.Name, c.Args)))}.")
        );

    private static bool Repeats(ChatToolLine later, ChatToolLine earlier) =>
        earlier.Verdict is ActionSequence.SkippedVerdict
        && later.Name == earlier.Name
        && JsonElement.DeepEquals(later.Args, earlier.Args);

    private static bool IsModelAnswer(ChatLine line) =>
        line is { Role: "assistant", Provider: not (null or RuleBasedChatClient.Name) };

    private static string GetLabel(ChatToolLine call) =>
        call.Status switch
        {
            _ when call.Result is RunResult.NothingToDo => "Nothing to do",
            _ when call.Result is RunResult.PartlyDone => "Partly done",
            ToolStatus.Completed when call.Verification is VerificationState.Verified => "Done and verified",
            ToolStatus.Completed when call.Verification is VerificationState.NotConfirmed => "Ran, but not confirmed",
            ToolStatus.Completed => "Ran, not verified",
            ToolStatus.Failed => "Failed",
            ToolStatus.Refused => "Not run",
            ToolStatus.AwaitingApproval => "Waiting for approval",
            ToolStatus.Running => "Still running",
            _ => "Result unknown",
        };
}
