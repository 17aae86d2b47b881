using System.Text.Json;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Platform.Core;
using Jarvis.Safety;
using Microsoft.Extensions.AI;

namespace Jarvis.Assistant.Chat;

/// <summary>Formats tool results for a model. Never includes an approval id, which is only for users.</summary>
internal static class ToolResultFormatter
{
    /// <summary>The history keeps no more of a result than the gate returns at once.</summary>
    private const int MaxStoredLength = 64 * 1024;

    /// <param name="kernel">Provides the tool, and the rest of a result that the gate truncated.</param>
    /// <param name="turn">Is tainted if the result can hold untrusted text.</param>
    /// <param name="call">The call that is answered.</param>
    /// <param name="answer">The outcome of the call.</param>
    /// <param name="caller">The caller of the tool. Only it can read the rest of a truncated result.</param>
    public static FunctionResultContent ForModel(
        SafetyKernel kernel,
        Turn turn,
        FunctionCallContent call,
        ToolAnswer answer,
        Caller? caller = null
    )
    {
        var whole =
            answer.ContinuationHandle is { } handle && caller is not null
                ? kernel.Invoker.More(handle, caller, 0, int.MaxValue)
                : null;
        var tool = kernel.Invoker.Catalogue.Find(answer.Tool);
        var content = Format(answer, tool, turn, whole).ToContent(call.CallId);
        // The built-in assistant counts and shortens the rows itself, so it gets all of a truncated read.
        var isTruncatedRead = whole is not null && tool is { OnlyReads: true, ResultSchema: not null };
        content.RawRepresentation = answer with
        {
            Result = isTruncatedRead ? ParseJson(whole) : answer.Result,
            ResultType = tool?.ResultType,
        };
        return content;
    }

    /// <summary>Returns one result for each call that became a step of a job. The first one has the job's outcome.</summary>
    public static IEnumerable<FunctionResultContent> ForCombinedCalls(
        SafetyKernel kernel,
        Turn turn,
        IReadOnlyList<FunctionCallContent> calls,
        ToolAnswer answer
    )
    {
        var outcome = Format(answer, kernel.Invoker.Catalogue.Find(answer.Tool), turn);
        foreach (var (index, call) in calls.Index())
        {
            var position = $"This call is step {index + 1} of a job of {calls.Count} steps.";
            var text =
                index == 0
                    ? outcome.Prepend($"{position} This result applies to all of them.")
                    : new($"{position} See the result of step 1.");
            var content = text.ToContent(call.CallId);
            content.RawRepresentation = answer;
            yield return content;
        }
    }

    /// <param name="answer">The outcome of the call.</param>
    /// <param name="tool">The tool, or null if it is not in the catalog.</param>
    /// <param name="turn">Is tainted if the result can hold untrusted text.</param>
    /// <param name="wholeOutput">All of an output that the gate truncated, if it is still available.</param>
    internal static ResultText Format(ToolAnswer answer, Tool? tool, Turn turn, string? wholeOutput = null) =>
        answer.Status switch
        {
            ToolStatus.Completed => FormatCompleted(answer, tool, turn, wholeOutput),
            ToolStatus.AwaitingApproval => PlanFormatter.Format(answer.Approval!, tool, turn),
            _ => new(DescribeIncomplete(answer, tool, turn)),
        };

    /// <summary>Describes a completed change's verification to a model. Only a failed read can quote untrusted text.</summary>
    public static string DescribeVerification(Verification verification, Tool? tool, Turn turn) =>
        verification.State switch
        {
            VerificationState.Verified => verification.Describe(),
            VerificationState.NotConfirmed => "Not confirmed. Tell the user so, and do not report it as done: "
                + (tool is { Outside: true } ? turn.Wrap(tool.Name, verification.Detail) : verification.Detail),
            _ => $"{verification.Describe()} Tell the user so.",
        };

    /// <summary>
    /// Creates the result of a call whose answer was interrupted before the model saw it. The output is omitted,
    /// because it may be untrusted text.
    /// </summary>
    public static FunctionResultContent ForInterruptedCall(string callId, ChatToolLine? call) =>
        new(
            callId,
            call?.Status switch
            {
                _ when call?.Result is RunResult.NothingToDo => "There was nothing to do.",
                _ when call?.Result is RunResult.PartlyDone => "The call is only partly done.",
                ToolStatus.Completed when call.Tier is Tier.Green =>
                    "The read completed, but its result was not stored.",
                ToolStatus.Completed when call.Verification is VerificationState.NotConfirmed =>
                    "The call ran, but its change is not confirmed.",
                ToolStatus.Completed => "Done.",
                ToolStatus.Failed => "The call failed.",
                ToolStatus.AwaitingApproval => PlanFormatter.Instruction,
                ToolStatus.Running =>
                    "The call may still be running. The operator will be told the result. Do not call again.",
                ToolStatus.Unknown => "The result is unknown. Check the target's state before you call again.",
                _ => "The call was not run.",
            }
        );

    private static ResultText FormatCompleted(ToolAnswer answer, Tool? tool, Turn turn, string? wholeOutput)
    {
        var isTruncatedJson = answer.Text is ['{' or '[', ..] && tool is { ResultSchema: not null };
        var result = answer.Result ?? (isTruncatedJson ? ParseJson(wholeOutput) : null);
        var isRead = tool is { OnlyReads: true };
        var text = result is { } json
            ? ResultShaper.Shape(Clean(json, tool), keepsAllRows: !isRead)
            : new(answer.Text ?? "");
        var isComplete = result is not null && text.Text.Length <= MaxStoredLength;
        text = text with { Text = text.GetHead(MaxStoredLength) };
        // A tool with several targets can leave its whole report to the summary.
        var isSummaryOnly = answer.Summary is not null && result?.ValueKind is JsonValueKind.Null;
        if (isSummaryOnly)
        {
            text = new(answer.Summary!.Describe());
        }

        if (text.Text.Length == 0)
        {
            text = new(isRead ? "No results." : "Done.");
        }

        if (tool is { Outside: true } && answer.IsUntrusted)
        {
            text = text.Wrap(turn, answer.Tool);
        }

        if (isTruncatedJson && result is null)
        {
            text = text.Prepend("This is only the start of the result. It is unknown whether the rest has problems.");
        }

        if (answer.ContinuationHandle is { } handle && !isComplete)
        {
            text = text.Append($"(truncated; read_more with handle {handle} returns the rest)");
        }

        if (answer.Headline is { } headline && !isSummaryOnly)
        {
            text = text.Prepend($"{headline}.");
        }

        return answer.Verification switch
        {
            null => text,
            { State: VerificationState.NotConfirmed } failed => text.Prepend(DescribeVerification(failed, tool, turn)),
            var verification => text.Append(DescribeVerification(verification, tool, turn)),
        };
    }

    private static JsonElement Clean(JsonElement result, Tool? tool) =>
        new ResultCleaner(ResultUnits.Get(tool?.ResultSchema is null ? null : tool.ResultType)).Clean(result);

    private static string DescribeIncomplete(ToolAnswer answer, Tool? tool, Turn turn)
    {
        var isUntrusted =
            answer.Status is ToolStatus.Failed && tool is { Outside: true }
            || answer is { Status: ToolStatus.Unknown, Text.Length: > 0 };
        var reason = isUntrusted ? turn.Wrap(answer.Tool, answer.Text ?? "") : answer.Text;
        return answer.Status switch
        {
            // Omit the last log line: it is untrusted text and says nothing about the result.
            ToolStatus.Running => "The call is still running. The operator will be told the result. Do not call again.",
            ToolStatus.Unknown => $"The result is unknown, and the call will not be retried. {reason}",
            ToolStatus.Refused when answer.IsNeedless => $"{answer.Headline}.",
            ToolStatus.Refused when DeletionLink.Applies(answer.Tool) => $"{answer.Verdict}: {DeletionLink.ModelHint}",
            ToolStatus.Refused => $"{answer.Verdict}: {reason}",
            _ when answer.Summary?.Result is RunResult.PartlyDone =>
                $"The call is only partly done. Tell the user what is left: {reason}",
            _ when answer.Summary?.Result is RunResult.Undone => $"The call failed and was rolled back: {reason}",
            _ => $"The call failed: {reason}",
        };
    }

    /// <summary>Returns null if the text is missing, or was too long even for the gate's cache.</summary>
    private static JsonElement? ParseJson(string? text)
    {
        try
        {
            return text is null ? null : JsonElement.Parse(text);
        }
        catch (JsonException)
        {
            return null;
        }
    }
}
