using System.Text;
using System.Text.Json;
using Jarvis.Safety;
using Jarvis.Server.Assistant.Chat;
using Jarvis.Server.Assistant.Intents.Responses;
using Microsoft.Extensions.AI;

namespace Jarvis.Server.Assistant.Loop;

/// <summary>Formats tool results for a model. Never includes an approval id, which is only for users.</summary>
internal static class ToolResultFormatter
{
    public static FunctionResultContent ForModel(
        SafetyKernel kernel,
        Turn turn,
        FunctionCallContent call,
        ToolAnswer answer
    )
    {
        var isUntrusted =
            kernel.Invoker.Catalogue.Find(answer.Tool) is { Outside: true }
                && answer.Status is ToolStatus.Completed or ToolStatus.Failed
            || answer.Status is ToolStatus.Unknown && answer.Text is { Length: > 0 };
        var body = answer.Result is { } result ? result.GetRawText() : answer.Text ?? "";
        var text = ForModel(answer, isUntrusted ? turn.Wrap(answer.Tool, body) : body);
        if (answer is { Status: ToolStatus.Completed, Verification: { } verification })
        {
            text += $"\n{DescribeVerification(verification, kernel.Invoker.Catalogue.Find(answer.Tool), turn)}";
        }

        return new(call.CallId, text) { RawRepresentation = answer };
    }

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
                ToolStatus.Completed when call.Tier is Tier.Green =>
                    "The read completed, but its result was not stored.",
                ToolStatus.Completed when call.Verification is VerificationState.NotConfirmed =>
                    "The call ran, but its change is not confirmed.",
                ToolStatus.Completed => "Done.",
                ToolStatus.Failed => "The call failed.",
                ToolStatus.AwaitingApproval =>
                    "A user approves or denies this outside the conversation. Do not call again.",
                ToolStatus.Running =>
                    "The call may still be running. The operator will be told the result. Do not call again.",
                ToolStatus.Unknown => "The result is unknown. Check the target's state before you call again.",
                _ => "The call was not run.",
            }
        );

    private static string ForModel(ToolAnswer answer, string body)
    {
        var text = new StringBuilder();
        switch (answer.Status)
        {
            case ToolStatus.Completed:
                text.Append(body.Length > 0 ? body : "Done.");
                if (answer.ContinuationHandle is { } handle)
                {
                    text.Append("\n(truncated; read_more with handle ").Append(handle).Append(" returns the rest)");
                }
                return text.ToString();
            case ToolStatus.AwaitingApproval:
                return JsonSerializer.Serialize(
                    new AwaitingApprovalResult(
                        "awaiting_approval",
                        answer.Tier?.ToString().ToUpperInvariant() ?? "",
                        answer.Approval!.ExpiresAt,
                        answer.Approval.Plan.Summary,
                        "A user approves or denies this outside the conversation. Do not call again."
                    ),
                    AgentJson.Default.AwaitingApprovalResult
                );
            // Omit the last log line: it is untrusted text and says nothing about the result.
            case ToolStatus.Running:
                return "The call is still running. The operator will be told the result. Do not call again.";
            case ToolStatus.Queued:
                return "It is queued behind an earlier action. The server starts it and reports the result. Do not call again.";
            case ToolStatus.Unknown:
                text.Append("The result is unknown, and the call will not be retried. ");
                break;
            case ToolStatus.Refused when DeletionLink.Applies(answer.Tool):
                return $"{answer.Verdict}: {DeletionLink.ModelHint}";
            case ToolStatus.Refused:
                text.Append(answer.Verdict).Append(": ");
                break;
            default:
                text.Append("The call failed: ");
                break;
        }

        return text.Append(body).ToString();
    }
}

internal sealed record AwaitingApprovalResult(
    string Status,
    string Tier,
    DateTimeOffset ExpiresAt,
    string Plan,
    string Note
);
