using Jarvis.Safety;
using Microsoft.Extensions.AI;

namespace Jarvis.Assistant.Chat;

/// <summary>Stores questions and answers so that the history stays valid for every provider.</summary>
internal sealed class ChatRecorder(ConversationStore conversationStore, ChatRunRegistry runs)
{
    public const string UnansweredMessage =
        "The server stopped before answering this message. See the audit log for any actions that ran.";

    /// <summary>Stores an answer to the last question, which the server never answered.</summary>
    public Task SaveUnansweredAsync(string id, CancellationToken cancellationToken) =>
        conversationStore.AddAsync(
            id,
            [new("assistant", UnansweredMessage, null, [], [new(ChatRole.Assistant, UnansweredMessage)])],
            cancellationToken
        );

    public async Task SaveQuestionAsync(ChatMessage question, string id, ChatRun run)
    {
        await conversationStore.AddAsync(
            id,
            [new("user", question.Text, null, [], [question])],
            CancellationToken.None
        );
        runs.NotifyChanged(run.UserName, new(ChatChangeKind.Added, id, run.Id));
    }

    public async Task SaveAnswerAsync(Turn turn, List<ChatMessage> messages, AnswerBuilder answerBuilder, bool ended)
    {
        var id = turn.Conversation;
        runs.FindActive(id)?.IsSavingAnswer = true;
        // Providers reject a call without a result, and removing the call would make the model repeat it.
        var answered = messages
            .SelectMany(m => m.Contents)
            .OfType<FunctionResultContent>()
            .Select(r => r.CallId)
            .ToHashSet(StringComparer.Ordinal);
        var unanswered = messages
            .SelectMany(m => m.Contents)
            .OfType<FunctionCallContent>()
            .Where(c => !answered.Contains(c.CallId))
            .Select(c => (c.CallId, Line: answerBuilder.Tools.FirstOrDefault(t => t.CallId == c.CallId)))
            .ToList();
        if (unanswered.Count > 0)
        {
            messages.Add(
                new(
                    ChatRole.Tool,
                    [.. unanswered.Select(c => ToolResultFormatter.ForInterruptedCall(c.CallId, c.Line))]
                )
                {
                    AdditionalProperties = Receipts.CreateCompletedMarker(
                        unanswered
                            .Where(c => c.Line is { Status: ToolStatus.Completed, Tier: > Tier.Green })
                            .Select(c => c.CallId)
                    ),
                }
            );
        }

        if (messages is not [.., { Role: var role }] || role != ChatRole.Assistant)
        {
            var interruption = answerBuilder.Details.Stopped
                ? "(stopped by the operator)"
                : "(interrupted by the server)";
            messages.Add(new(ChatRole.Assistant, ended ? "(no answer)" : interruption));
        }

        if (turn.Tainted)
        {
            await conversationStore.MarkTaintedAsync(id, CancellationToken.None);
        }

        await conversationStore.AddAsync(
            id,
            [
                new(
                    "assistant",
                    answerBuilder.Text,
                    answerBuilder.Provider,
                    answerBuilder.Tools,
                    messages,
                    answerBuilder.Details
                ),
            ],
            CancellationToken.None
        );
    }
}
