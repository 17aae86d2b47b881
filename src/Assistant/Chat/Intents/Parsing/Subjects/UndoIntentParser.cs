using System.Collections.Frozen;
using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Automation.Jobs;
using Jarvis.Platform.Core;

namespace Jarvis.Assistant.Chat;

/// <summary>An earlier write call with its description and status.</summary>
internal sealed record PastAction(string Tool, JsonElement Args, string Description, ToolStatus Status)
{
    /// <summary>Whether a user denied the approval request.</summary>
    public bool WasDenied { get; init; }

    /// <summary>The ID of the memory that the call created.</summary>
    public long? MemoryId { get; init; }

    /// <summary>The call that reverses the action, from its result.</summary>
    public ToolCallRequest? Undo { get; init; }

    /// <summary>The report of a job. Its completed steps can be undone even if it stopped.</summary>
    public JobReport? Job { get; init; }

    public bool WasUndone { get; init; }
}

/// <summary>
/// Builds the calls that undo the last action of a conversation, or explains why it cannot be undone. Never falls back
/// to an earlier action.
/// </summary>
internal static class UndoIntentParser
{
    private static readonly FrozenSet<string> UndoFillers = WordLists.GetSet("undo-fillers");

    private static readonly string[] PolitePrefixes = ["can you", "could you", "would you", "will you"];

    public static bool IsUndoRequest(TokenizedText input) =>
        input.Words.Count is > 0 and <= 5
        && (
            input.Words[0] is "undo"
            || input.HasPhrase("take that back", "revert that", "undo that", "undo it", "reverse that", "put it back")
        );

    public static Intent Parse(TokenizedText input, DialogueContext context)
    {
        if (input.HasAny("not", "never"))
        {
            return new Intent.DirectReply("All right, no action was taken.");
        }

        // "Undo the backup of nas" may not refer to the last action, and "did you undo that" is not a request.
        var words = input.Words.Skip(input.StartsWithAny(PolitePrefixes) ? 2 : 0).ToList();
        var isPlainUndo =
            words is ["undo" or "take" or "revert" or "reverse" or "put", ..]
            && words.Skip(1).All(w => UndoFillers.Contains(w));
        if (context.LastActions.Count == 0)
        {
            return new Intent.DirectReply("There is nothing to undo: I have not run any action in this conversation.")
            {
                BypassesModel = isPlainUndo,
            };
        }

        var inverses = new List<(ToolCallRequest Call, ActionKind Action)>();
        foreach (var action in context.LastActions.Reverse())
        {
            if (!HasEffect(action) || GetInverse(action) is not { } inverse)
            {
                return new Intent.DirectReply(DescribeUndoObstacle(action)) { BypassesModel = isPlainUndo };
            }

            inverses.Add(inverse);
        }

        var calls = new Intent.ToolCalls([.. inverses.Select(b => b.Call)], isPlainUndo)
        {
            Target = context.Target,
            Action = inverses[0].Action,
            Notice = DescribeStepsWithoutUndo(context.LastActions),
            BypassesModel = isPlainUndo,
        };
        return IntentParser.IsHypothetical(input) || input.HasQuestionMark && !input.StartsWithAny(PolitePrefixes)
            ? calls.AsHypothetical()
            : calls;
    }

    public static bool CanUndo(PastAction action) => HasEffect(action) && GetInverse(action) is not null;

    private static bool HasEffect(PastAction action) =>
        action.Status is ToolStatus.Completed || action.Job?.Undo is not null;

    private static string? DescribeStepsWithoutUndo(IReadOnlyList<PastAction> actions) =>
        actions is [{ Job.StepsWithoutUndo: [_, ..] steps }]
            ? $"I cannot undo {(steps.Count == 1 ? "step" : "steps")} {DisplayFormat.List(steps.Select(n => $"{n}"))}."
                + (actions[0].Job!.KeptGuests is null ? "" : " You can delete the new guest in the job's report.")
            : null;

    private static string DescribeUndoObstacle(PastAction action) =>
        action.Status switch
        {
            _ when action.Job?.NoUndoReason is { } reason => reason,
            _ when action.WasUndone => $"“{DisplayFormat.Capitalize(action.Description)}” was already undone.",
            _ when action.Job is { Undo: null, KeptGuests: not null } =>
                "Only a user can delete the guest that this job created. Click “Delete guest…” in the job's report.",
            _ when action.Job?.Undo is not null =>
                "Undoing that job has a step that only a user can request. Click “Undo job…” in the job's report.",
            ToolStatus.Completed => $"I cannot undo “{action.Description}” automatically. Tell me what to do instead.",
            ToolStatus.AwaitingApproval =>
                $"“{DisplayFormat.Capitalize(action.Description)}” is still waiting for approval. Deny the request to cancel it.",
            ToolStatus.Running =>
                $"“{DisplayFormat.Capitalize(action.Description)}” has not finished yet. Ask again after I report the result.",
            ToolStatus.Unknown =>
                $"The outcome of “{action.Description}” is unknown. Check the current state, then tell me what to do.",
            ToolStatus.Failed => $"“{DisplayFormat.Capitalize(action.Description)}” failed, so I will not undo it.",
            _ => $"There is nothing to undo: “{action.Description}” was {(action.WasDenied ? "denied" : "not run")}.",
        };

    private static (ToolCallRequest Call, ActionKind Action)? GetInverse(PastAction action)
    {
        return action.Tool switch
        {
            _ when action.Undo is { } undoCall => (undoCall, ActionKind.Change),
            "remember" when action.MemoryId is { } id => (new("forget", new() { ["id"] = id }), ActionKind.Forget),
            "forget" when action.Args.TryGetProperty("undo", out var undo) && undo.ValueKind is JsonValueKind.True => (
                new("forget", new() { ["id"] = GetId() }),
                ActionKind.Forget
            ),
            "forget" => (new("forget", new() { ["id"] = GetId(), ["undo"] = true }), ActionKind.Remember),
            _ => null,
        };

        JsonNode? GetId() =>
            action.Args.TryGetProperty("id", out var value) ? JsonNode.Parse(value.GetRawText()) : null;
    }
}
