using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Safety;
using Microsoft.Extensions.AI;

namespace Jarvis.Assistant.Chat;

/// <summary>Runs the agent loop for a chat turn, stores the answer and hands over the calls that outlast it.</summary>
internal sealed class ChatTurnRunner(
    AgentTurnFactory agentTurns,
    AgentLoop loop,
    ChatRecorder recorder,
    ChatRunRegistry runs,
    LiveClusters clusters,
    ActionHistoryRecorder actionHistory,
    ConversationSummarizer summarizer,
    SpendLedger spendLedger
)
{
    /// <summary>
    /// Raised when a call is still running or awaiting approval after its answer, with the call, conversation id, user
    /// name and channel. Handlers must not block.
    /// </summary>
    public event Action<ChatToolLine, string, string, string>? CallPending;

    /// <summary>An answer is ending while a part of its request remains. Must not block.</summary>
    public event Action<BackgroundRequest>? MovedToBackground;

    /// <summary>Runs the agent loop and stores the messages and tool calls, even if the answer is cancelled.</summary>
    public async IAsyncEnumerable<TurnEvent> RunAsync(ChatTurn chat, AnswerBuilder answerBuilder, ChatRun run)
    {
        var initialCount = chat.History.Count;
        if (chat.Notice is { } notice)
        {
            chat.History.Add(notice);
        }

        var ended = false;
        try
        {
            var agentTurn = await agentTurns.CreateAsync(chat, answerBuilder, run.CancellationToken);
            await foreach (var turnEvent in loop.RunAsync(agentTurn, run.CancellationToken))
            {
                if (turnEvent is not TurnEvent.Routed)
                {
                    await chat.QuestionSaved;
                }

                // Emit proposals before the final event, so that they are stored with the answer.
                if (turnEvent is TurnEvent.Finished)
                {
                    if (chat.GetResults() is { Count: > 0 } results)
                    {
                        yield return answerBuilder.Apply(new TurnEvent.Presented(results));
                    }

                    foreach (var proposal in chat.GetProposals())
                    {
                        yield return answerBuilder.Apply(
                            new TurnEvent.Proposed(proposal.Tool, JsonElement.Parse(proposal.Arguments.ToJsonString()))
                        );
                    }

                    var suggestion = chat.GetSuggestion();
                    if (suggestion?.Offer is { } offer)
                    {
                        yield return answerBuilder.Apply(
                            new TurnEvent.Proposed(offer.Tool, offer.Args, offer.DialogTitle)
                        );
                    }

                    if (suggestion is { Choices.Count: > 0 })
                    {
                        yield return answerBuilder.Apply(new TurnEvent.Suggested(suggestion.Choices));
                    }
                }

                if (
                    turnEvent
                        is TurnEvent.Finished
                            or TurnEvent.Failed
                            or TurnEvent.Routed { Provider: RuleBasedChatClient.Name }
                    && FindUnverifiedClaim(answerBuilder, chat.History) is { } claim
                )
                {
                    yield return answerBuilder.Apply(claim);
                }

                if (
                    turnEvent is TurnEvent.Finished or TurnEvent.Failed
                    && answerBuilder.Usage is not null
                    && chat.Caller.Role >= Role.Operator
                    && await spendLedger.GetStateAsync(run.CancellationToken) is var state
                )
                {
                    yield return answerBuilder.Apply(answerBuilder.Usage with { LeftMicros = state.Remaining });
                }

                if (turnEvent is TurnEvent.Finished or TurnEvent.Failed)
                {
                    yield return answerBuilder.Apply(answerBuilder.CurrentTiming);
                }

                if (answerBuilder.Apply(turnEvent) is not TurnEvent.Usage)
                {
                    yield return turnEvent;
                }
            }

            ended = true;
        }
        finally
        {
            await chat.QuestionSaved;
            if (!ended)
            {
                answerBuilder.MarkInterrupted();
                if (FindUnverifiedClaim(answerBuilder, chat.History) is { } claim)
                {
                    run.Publish(answerBuilder.Apply(claim));
                }

                answerBuilder.Apply(
                    run.CancellationToken.IsCancellationRequested
                        ? runs.CancelledEvent
                        : ChatRunRegistry.InternalErrorEvent
                );
            }

            await recorder.SaveAnswerAsync(chat.Turn, [.. chat.History.Skip(initialCount)], answerBuilder, ended);
            await HandOverAsync(chat, answerBuilder, ended);
        }
    }

    private async Task HandOverAsync(ChatTurn chat, AnswerBuilder answerBuilder, bool ended)
    {
        var userName = chat.Caller.User;
        var id = chat.ConversationId;
        summarizer.QueueIfLong(chat.Providers, chat.SummaryProvider, chat.Memory, chat.History, userName, id);
        await actionHistory.RecordAsync(userName, answerBuilder.Tools);
        var provider = answerBuilder.Provider is RuleBasedChatClient.Name ? null : answerBuilder.Provider;
        var calls = answerBuilder.Tools.Where(call => call.Tier > Tier.Green || call.ApprovalId is not null).ToList();
        // Without a model, nothing follows a decision.
        var open = calls.FindAll(call => call.IsOpen && (provider is not null || call.Status is ToolStatus.Running));
        var isOpen = open.Count > 0;
        var hasActed =
            chat.Notice is not null
            || answerBuilder.Tools.Any(t => t is { Tier: > Tier.Green, Status: not ToolStatus.Refused });
        var hasFailed = !isOpen && hasActed && provider is not null && answerBuilder.Error is not null;
        if (ended && (isOpen || hasFailed))
        {
            var request = new BackgroundRequest
            {
                Caller = chat.Caller,
                Turn = chat.Turn,
                Message = chat.Message,
                Provider = provider,
                Progress = chat.Progress.AddAnswer(answerBuilder.Usage?.CostMicros ?? 0),
                Calls = calls,
                OpenCalls = open,
                Memory = chat.Memory,
                TimeZone = chat.TimeZone,
                HasFailed = hasFailed,
            };
            MovedToBackground?.Invoke(request);
        }

        foreach (var call in answerBuilder.Tools.Where(t => t.IsOpen))
        {
            CallPending?.Invoke(call, id, userName, chat.Turn.Channel);
        }
    }

    /// <summary>
    /// Checks the answer for a claim without a receipt. Called whenever model output ends, because the user has already
    /// read it.
    /// </summary>
    private TurnEvent.Unproven? FindUnverifiedClaim(AnswerBuilder answerBuilder, List<ChatMessage> history) =>
        answerBuilder is { Provider: not (null or RuleBasedChatClient.Name), Details.Unproven: null }
        && Receipts.FindUnverifiedClaim(answerBuilder, history, clusters) is { } sentence
            ? new(sentence)
            : null;
}
