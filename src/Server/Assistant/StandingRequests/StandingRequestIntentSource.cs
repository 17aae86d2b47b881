using Jarvis.Server.Assistant.Answers;
using Jarvis.Server.Assistant.Intents;
using Jarvis.Server.Assistant.Loop;
using Jarvis.Server.LanguageModels.ToolResults;
using Jarvis.Server.Platform.Formatting;
using Jarvis.Server.Platform.Http;

namespace Jarvis.Server.Assistant.StandingRequests;

/// <summary>Lets the built-in assistant set and list standing requests.</summary>
internal sealed class StandingRequestIntentSource(TimeProvider time) : IIntentSource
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
                Intent.ToolCalls { Action: null } list => list with { Describe = answers => DescribeList(answers[0]) },
                // The parser has an answer for the other reading of the message.
                Intent.ToolCalls { IsExact: false } when parsed is Intent.ToolCalls { IgnoredWords: null } => null,
                Intent.ToolCalls set => set with { Describe = answers => DescribeResult(answers[0], set, message) },
                null
                    when parsed is Intent.Unrecognized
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

    private string DescribeList(ToolAnswer answer)
    {
        if (answer is not { Status: ToolStatus.Completed, Result: { } result })
        {
            return ResponseFormatter.DescribeReadFailure(answer);
        }

        var lines = (
            from row in result.ReadRows()
            let end = Timestamps.FormatRelative(row.ReadTimestamp("expiresAt")!.Value, time.GetUtcNow())
            select $"- Number {row.ReadNumber("id")}: {row.ReadString("description")}. It ends {end}. {row.ReadString("status")}".TrimEnd()
        ).ToList();
        return lines.Count == 0 ? "You have no standing requests." : $"{string.Join('\n', lines)}\n\n{CancelHint}";
    }
}
