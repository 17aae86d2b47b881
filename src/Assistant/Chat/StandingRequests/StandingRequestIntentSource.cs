using Jarvis.Integrations.LanguageModels;
using Jarvis.Platform.Core;

namespace Jarvis.Assistant.Chat;

/// <summary>Lets the built-in assistant set standing requests.</summary>
internal sealed class StandingRequestIntentSource : IIntentSource
{
    private const string Hint =
        "# Later reports (from the server)\nIf the user wants to be notified later, call the tool "
        + $"{StandingRequestParser.ConditionTool} for a condition, or {StandingRequestParser.ScheduledTool} for a time.";

    private static string CancelHint =>
        $"To cancel a request, open [Automation → Standing requests]({DashboardLinks.StandingRequests}).";

    public Task<Intent?> ResolveAsync(
        Utterance message,
        Intent parsed,
        DialogueContext context,
        CancellationToken cancellationToken
    ) =>
        Task.FromResult<Intent?>(
            StandingRequestParser.Parse(message, context.Target) switch
            {
                // A read fits the other reading of the message.
                Intent.ToolCalls { IsExact: false }
                    when parsed is Intent.ToolCalls { IsExact: true, IgnoredWords: null } => null,
                Intent.ToolCalls set => set with { Describe = answers => DescribeResult(answers[0], set, message) },
                null
                    when parsed is Intent.Unrecognized or Intent.ToolCalls { Action: null }
                        && ConditionPhrase.RemoveOpener(message.Tokenized.Words) is not null => parsed with
                {
                    ModelHint = Hint,
                },
                var other => other,
            }
        );

    /// <summary>Every summary begins with "Report".</summary>
    private static string DescribeResult(ToolAnswer answer, Intent.ToolCalls intent, Utterance message) =>
        answer is { Status: ToolStatus.Completed, IsUnconfirmed: false }
        && answer.Result?.ReadString("summary") is [var first, .. var rest]
            ? $"I will {char.ToLowerInvariant(first)}{rest}\n\n{CancelHint}"
            : new ActionFormatter(intent, message.Clusters).DescribeOutcome(answer, intent.Requests[0]);
}
