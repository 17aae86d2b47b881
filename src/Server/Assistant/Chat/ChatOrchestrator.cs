using System.Collections.Concurrent;
using System.Globalization;
using System.Text.Json;
using Jarvis.Safety;
using Jarvis.Server.Assistant.Actions;
using Jarvis.Server.Assistant.Conversations;
using Jarvis.Server.Assistant.Intents;
using Jarvis.Server.Assistant.Intents.Coverage;
using Jarvis.Server.Assistant.Intents.Parsing;
using Jarvis.Server.Assistant.Loop;
using Jarvis.Server.Assistant.Memory;
using Jarvis.Server.Assistant.Prompting;
using Jarvis.Server.Assistant.Providers;
using Jarvis.Server.Assistant.Spending;
using Jarvis.Server.Clusters.State;
using Microsoft.Extensions.AI;

namespace Jarvis.Server.Assistant.Chat;

/// <summary>
/// A user's message and its context. <c>From</c> replaces that line and all later lines. <c>SingleResponse</c> means
/// that the client receives one JSON response and does not see later messages.
/// </summary>
internal sealed record ChatTurnRequest(
    Caller.Model Caller,
    string Channel,
    string Message,
    string? SessionId,
    string? Provider,
    int? From,
    bool SingleResponse = false
);

/// <summary>
/// Orchestrates a chat turn: parses the message, selects providers, runs the agent loop and stores the answer. A
/// conversation has one answer in progress at a time.
/// </summary>
internal sealed class ChatOrchestrator(
    ConversationStore conversationStore,
    ChatRunRegistry runs,
    ProviderSelector providerSelector,
    AgentLoop loop,
    SystemPromptBuilder prompt,
    ToolDeclarations declarations,
    ToolCallResolver callResolver,
    LiveClusters clusters,
    MemoryPromptBuilder memoryPromptBuilder,
    ActionHistoryRecorder actionHistory,
    ActionSequenceFactory actionSequences,
    LastActionFinder lastActionFinder,
    ApprovalWithdrawalService withdrawals,
    ActiveRequests activeRequests,
    ConversationSummarizer summarizer,
    SpendLedger spendLedger,
    IHomeDeviceDirectory homeDevices,
    TimeProvider time
)
{
    private const int MaxContexts = 1_000;
    private const string UnansweredMessage =
        "The server stopped before answering this message. See the audit log for any actions that ran.";

    /// <summary>
    /// The dialog context of each conversation, such as what "it" refers to. Not kept across restarts.
    /// </summary>
    private readonly ConcurrentDictionary<string, (DialogueContext? Of, long UsedAt)> _contexts = new(
        StringComparer.Ordinal
    );

    /// <summary>
    /// Raised when a call is still running or awaiting approval after its answer, with the call, conversation id, user
    /// name and channel. Handlers must not block.
    /// </summary>
    public event Action<ChatToolLine, string, string, string>? CallPending;

    /// <summary>An answer with these calls is ending while its actions are running or queued. Must not block.</summary>
    public event Action<BackgroundRequest, IReadOnlyList<ChatToolLine>>? MovedToBackground;

    /// <summary>Starts an answer. Returns null if the user has no such conversation.</summary>
    /// <exception cref="ChatBusyException">An answer is already in progress.</exception>
    public async Task<ChatRun?> StartAnswerAsync(ChatTurnRequest request, CancellationToken cancellationToken)
    {
        if (
            request.SessionId is { } sessionId
            && await conversationStore.GetOwnerAsync(sessionId, cancellationToken) != request.Caller.User
        )
        {
            return null;
        }

        var id = request.SessionId
            ?? await conversationStore.CreateAsync(request.Caller.User, request.Message, cancellationToken);
        // A client that has received the final event may send the next message before the answer is stored.
        if (runs.FindActive(id) is { HasFinalEvent: true } last)
        {
            await last.Completion.WaitAsync(cancellationToken);
        }

        try
        {
            return runs.Start(id, request.Caller.User, run => AnswerAsync(request, id, run));
        }
        catch (ChatBusyException) when (request.SessionId is null)
        {
            await conversationStore.DeleteAsync(request.Caller.User, id, CancellationToken.None);
            throw;
        }
    }

    /// <summary>Lets the model that answered last comment on the outcome of a call.</summary>
    public void Comment(Caller.Model caller, string channel, string id, string provider)
    {
        try
        {
            runs.Start(id, caller.User, run => CommentAsync(caller, channel, id, provider, run));
        }
        catch (ChatBusyException)
        {
            // The outcome is in the history, so the next answer will see it.
        }
    }

    private async IAsyncEnumerable<TurnEvent> AnswerAsync(ChatTurnRequest request, string id, ChatRun run)
    {
        var (caller, cancellationToken) = (request.Caller, run.CancellationToken);
        activeRequests.Supersede(id);
        if (request.From is { } line)
        {
            activeRequests.Cancel(id, []);
            await conversationStore.TruncateAsync(caller.User, id, line, cancellationToken);
        }

        if (await conversationStore.GetHistoryAsync(caller.User, id, cancellationToken) is not { } stored)
        {
            yield break;
        }

        if (stored.IsUnanswered)
        {
            await conversationStore.AddAsync(
                id,
                [new("assistant", UnansweredMessage, null, [], [new(ChatRole.Assistant, UnansweredMessage)])],
                cancellationToken
            );
        }

        var question = new ChatMessage(ChatRole.User, request.Message);
        // Save the question while the model is called. Nothing is published or run until it is saved.
        var questionSaved = Task.Run(() => SaveQuestionAsync(question, id, run), CancellationToken.None);

        try
        {
            var context = TakeContext(id, request);
            var message = new Utterance(request.Message, [.. clusters.All.Select(c => c.Current.View)]);
            var retraction = Retraction.Find(message);
            if (retraction is not null)
            {
                var cancellation = activeRequests.Cancel(id, retraction.Names);
                await questionSaved;
                var lines = await conversationStore.GetLinesAsync(caller.User, id, all: false, cancellationToken) ?? [];
                context = context with
                {
                    Cancellation = cancellation,
                    Withdrawn = withdrawals.Withdraw(caller, id, retraction, context, lines),
                };
            }

            if (retraction is not null || UndoIntentParser.IsUndoRequest(message.Tokenized))
            {
                context = context with
                {
                    LastActions = await lastActionFinder.FindAsync(caller.User, id, stored, cancellationToken),
                };
            }

            var homeNames = homeDevices.GetNames();
            var intent = IntentParser.Parse(message, context, time.GetUtcNow(), homeNames);
            using var chatClient = new RuleBasedChatClient(clusters, homeNames, context, time);
            var answerBuilder = new AnswerBuilder(run, time);
            var turn = new Turn(request.Channel, id)
            {
                IsQuestion = !ModelActionGuard.AllowsAction(message, intent),
                Progress = answerBuilder.ReportProgress,
                AnswerAtOnce = true,
                Said = GetUserText(request.Message, intent),
            };
            if (stored.Tainted)
            {
                turn.Mark("the conversation so far");
            }

            if (intent is Intent.ToolCalls { Action: not null, IsExact: true, IsUntrusted: false } action)
            {
                MarkRequestedTargets(turn, action);
            }

            var selection = await providerSelector.SelectAsync(
                request,
                message,
                intent,
                homeNames,
                id,
                stored,
                chatClient,
                cancellationToken
            );
            // The built-in assistant does not use memories.
            var memory = selection.Spoken.Candidates[0].Card is null
                ? null
                : await memoryPromptBuilder.BuildAsync(caller.User, message, turn, cancellationToken);
            var history = stored.History;
            if (stored.IsUnanswered)
            {
                history.Add(new(ChatRole.Assistant, UnansweredMessage));
            }

            history.Add(question);
            await foreach (
                var turnEvent in RunTurnAsync(
                    caller,
                    turn,
                    selection,
                    memory,
                    history,
                    id,
                    stored,
                    questionSaved,
                    answerBuilder,
                    () => chatClient.Proposal?.Requests ?? answerBuilder.RefusedCalls,
                    actionSequences.Create(request.Message, request.SingleResponse),
                    run
                )
            )
            {
                yield return turnEvent;
            }

            var next = chatClient.NextContext;
            if (chatClient.Proposal is null && answerBuilder is { Proposals: [_, ..], RefusedCalls: [_, ..] refused })
            {
                next = next with
                {
                    Proposal = new(refused, Topic.Action, true)
                    {
                        Action = ActionKind.Change,
                        IsUntrusted = turn.Tainted,
                    },
                };
            }
            else if (answerBuilder.Provider != RuleBasedChatClient.Name)
            {
                next = next with { Target = (intent as Intent.ToolCalls)?.Target ?? intent.Subject ?? next.Target };
            }

            // A reply that led to nothing, such as "yes", leaves the waiting approvals as the subject.
            if (
                answerBuilder.Tools.Count > 0
                || next.Proposal is not null
                || answerBuilder.Provider != RuleBasedChatClient.Name
            )
            {
                next = next with { Approvals = [.. answerBuilder.Tools.Select(t => t.ApprovalId).OfType<string>()] };
            }

            SaveContext(id, next);
        }
        finally
        {
            // However the turn ended, the question must be saved before the next one.
            await questionSaved;
        }
    }

    private async IAsyncEnumerable<TurnEvent> CommentAsync(
        Caller.Model caller,
        string channel,
        string id,
        string provider,
        ChatRun run
    )
    {
        if (
            await conversationStore.GetHistoryAsync(caller.User, id, run.CancellationToken)
            is not { Lines: [.., { Role: "outcome" }] } stored
        )
        {
            yield break;
        }

        var answerBuilder = new AnswerBuilder(run, time);
        var turn = new Turn(channel, id) { IsQuestion = true, Progress = answerBuilder.ReportProgress };
        if (stored.Tainted)
        {
            turn.Mark("the conversation so far");
        }

        if (await providerSelector.FindAvailableAsync(provider, id, run.CancellationToken) is not { } candidate)
        {
            yield break;
        }

        await foreach (
            var turnEvent in RunTurnAsync(
                caller,
                turn,
                (new([candidate], ["The model comments on the outcome of the call."]), null),
                null,
                stored.History,
                id,
                stored,
                Task.CompletedTask,
                answerBuilder,
                () => [],
                actionSequences.Create("", singleResponse: false),
                run
            )
        )
        {
            yield return turnEvent;
        }
    }

    /// <summary>
    /// Lets the model continue a request after its background actions. Not called once the user has sent another
    /// message, so a later question cannot use this request's permission to act.
    /// </summary>
    private async IAsyncEnumerable<TurnEvent> ResumeAsync(
        Caller.Model caller,
        Turn turn,
        string provider,
        string? memory,
        List<ChatMessage> history,
        ConversationHistory stored,
        ActionSequence actions,
        ChatRun run
    )
    {
        var id = turn.Conversation;
        if (await conversationStore.GetOwnerAsync(id, run.CancellationToken) is null)
        {
            yield break;
        }

        var answerBuilder = new AnswerBuilder(run, time);
        if (await providerSelector.FindAvailableAsync(provider, id, run.CancellationToken) is not { } candidate)
        {
            var unavailable = new TurnEvent.Failed(
                "PROVIDER_UNAVAILABLE",
                $"{provider} is unavailable, so any remaining steps of your request were not run."
            );
            answerBuilder.Apply(unavailable);
            await SaveAnswerAsync(id, [], turn, answerBuilder, ended: true);
            yield return unavailable;
            yield break;
        }

        var selection = new ProviderSelection(
            [candidate],
            ["The model continues the request after its background actions."]
        );
        await foreach (
            var turnEvent in RunTurnAsync(
                caller,
                turn,
                (selection, null),
                memory,
                history,
                id,
                stored,
                Task.CompletedTask,
                answerBuilder,
                () => [],
                actions,
                run
            )
        )
        {
            yield return turnEvent;
        }
    }

    private async Task SaveQuestionAsync(ChatMessage question, string id, ChatRun run)
    {
        await conversationStore.AddAsync(
            id,
            [new("user", question.Text, null, [], [question])],
            CancellationToken.None
        );
        runs.NotifyChanged(run.UserName, new(ChatChangeKind.Added, id, run.Id));
    }

    /// <summary>Runs the agent loop and stores the messages and tool calls, even if the answer is cancelled.</summary>
    private async IAsyncEnumerable<TurnEvent> RunTurnAsync(
        Caller.Model caller,
        Turn turn,
        (ProviderSelection Spoken, ProviderCandidate? Summariser) selection,
        string? memory,
        List<ChatMessage> history,
        string id,
        ConversationHistory stored,
        Task questionSaved,
        AnswerBuilder answerBuilder,
        Func<IReadOnlyList<ToolCallRequest>> getProposals,
        ActionSequence actions,
        ChatRun run
    )
    {
        var initialCount = history.Count;
        var ended = false;
        try
        {
            var summary = await summarizer.GetSummaryAsync(
                selection.Spoken,
                selection.Summariser,
                memory,
                stored,
                history,
                id,
                run.CancellationToken
            );
            var summaryText =
                summary is null ? null
                : turn.Tainted ? turn.Wrap("the summary of this conversation", summary.Text)
                : summary.Text;
            // Built once for all rounds of the answer, so that providers can cache the prompt.
            var systemPrompt = prompt.Build(memory, summaryText);
            if (turn.Channel is "voice")
            {
                systemPrompt = systemPrompt with
                {
                    CurrentState = $"{systemPrompt.CurrentState}\n\n{SystemPromptBuilder.VoiceInstructions}",
                };
            }

            var agentTurn = new AgentTurn
            {
                Caller = caller,
                Turn = turn,
                Candidates = selection.Spoken.Candidates,
                Reasons = selection.Spoken.Reasons,
                GetTools = s => declarations.GetForModel(s.Card),
                ResolveCall = callResolver.Resolve,
                History = history,
                Actions = actions,
                OnWriteStarted = answerBuilder.SetActiveWrite,
                BuildMessages = (candidate, messages) =>
                    BuildMessages(candidate, messages, systemPrompt, summary?.MessageCount ?? 0),
            };
            await foreach (var turnEvent in loop.RunAsync(agentTurn, run.CancellationToken))
            {
                if (turnEvent is not TurnEvent.Routed)
                {
                    await questionSaved;
                }

                // Emit proposals before the final event, so that they are stored with the answer.
                if (turnEvent is TurnEvent.Finished)
                {
                    foreach (var proposal in getProposals())
                    {
                        yield return answerBuilder.Apply(
                            new TurnEvent.Proposed(proposal.Tool, JsonElement.Parse(proposal.Arguments.ToJsonString()))
                        );
                    }
                }

                if (
                    turnEvent
                        is TurnEvent.Finished
                            or TurnEvent.Failed
                            or TurnEvent.Routed { Provider: RuleBasedChatClient.Name }
                    && FindUnverifiedClaim(answerBuilder, history) is { } claim
                )
                {
                    yield return answerBuilder.Apply(claim);
                }

                if (
                    turnEvent is TurnEvent.Finished or TurnEvent.Failed
                    && answerBuilder.Usage is not null
                    && caller.Role >= Role.Operator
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
            await questionSaved;
            if (!ended)
            {
                answerBuilder.MarkInterrupted();
                if (FindUnverifiedClaim(answerBuilder, history) is { } claim)
                {
                    run.Publish(answerBuilder.Apply(claim));
                }

                answerBuilder.Apply(
                    run.CancellationToken.IsCancellationRequested
                        ? runs.CancelledEvent
                        : ChatRunRegistry.InternalErrorEvent
                );
            }

            await SaveAnswerAsync(id, history.Skip(initialCount).ToList(), turn, answerBuilder, ended);
            summarizer.QueueIfLong(selection.Spoken, selection.Summariser, memory, history, caller.User, id);
            await actionHistory.RecordAsync(caller.User, answerBuilder.Tools);
            if (ended && actions.IsInBackground)
            {
                var provider = answerBuilder.Provider is RuleBasedChatClient.Name ? null : answerBuilder.Provider;
                MovedToBackground?.Invoke(
                    new(caller, turn, actions, provider, (next, results) =>
                        ResumeAsync(
                            caller,
                            turn,
                            provider!,
                            memory,
                            [.. history, results],
                            stored,
                            actions.Next(),
                            next
                        )
                    ),
                    answerBuilder.Tools
                );
            }

            foreach (var call in answerBuilder.Tools.Where(t => t.IsOpen))
            {
                CallPending?.Invoke(call, id, caller.User, turn.Channel);
            }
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

    private async Task SaveAnswerAsync(
        string id,
        List<ChatMessage> messages,
        Turn turn,
        AnswerBuilder answerBuilder,
        bool ended
    )
    {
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
            messages.Add(
                new(
                    ChatRole.Assistant,
                    ended ? "(no answer)"
                        : answerBuilder.Details.Stopped ? "(stopped by the operator)"
                        : "(interrupted by the server)"
                )
            );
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

    private IReadOnlyList<ChatMessage> BuildMessages(
        ProviderCandidate candidate,
        IReadOnlyList<ChatMessage> messages,
        SystemPromptParts systemPrompt,
        int summarizedCount
    ) =>
        candidate.Card is { } card
            ? systemPrompt.ApplyTo(
                ContextBudget.Fit(
                    [.. messages.Skip(summarizedCount)],
                    card,
                    ContextBudget.GetHistoryTokens(card, systemPrompt, declarations.GetForModel(card))
                )
            )
            : messages;

    // Confirming a proposal counts as having typed its text, unless untrusted text influenced the proposal.
    private static string GetUserText(string message, Intent intent) =>
        intent is Intent.ToolCalls { Action: not null, IsExact: true, IsUntrusted: false } action
            ? string.Join(
                '\n',
                [message, .. action.Requests.Select(w => w.Arguments["text"]?.ToString()).OfType<string>()]
            )
            : message;

    /// <summary>
    /// Returns the dialog context and clears its proposal, which is valid for the next message only. Editing an earlier
    /// message discards the proposal.
    /// </summary>
    private DialogueContext TakeContext(string id, ChatTurnRequest request)
    {
        var context = _contexts.GetValueOrDefault(id).Of ?? DialogueContext.Empty;
        if (context.Proposal is null)
        {
            return context;
        }

        var withoutProposal = context with { Proposal = null };
        SaveContext(id, withoutProposal);
        return request.From is null ? context : withoutProposal;
    }

    // Evicts the least recently used context when the cache is full.
    private void SaveContext(string id, DialogueContext context)
    {
        _contexts[id] = (context, time.GetTimestamp());
        if (_contexts.Count > MaxContexts)
        {
            _contexts.TryRemove(_contexts.MinBy(c => c.Value.UsedAt).Key, out _);
        }
    }

    /// <summary>
    /// Records the targets that the user named in this message. They come from the intent parser, so untrusted text
    /// cannot influence them.
    /// </summary>
    private void MarkRequestedTargets(Turn turn, Intent.ToolCalls action)
    {
        foreach (var call in action.Requests)
        {
            var views = clusters
                .All.Select(c => c.Current.View)
                .Where(v => call.Arguments["cluster"] is not { } key || v.Key == key.ToString())
                .ToList();
            foreach (var (name, value) in call.Arguments)
            {
                if (value is null)
                {
                    continue;
                }

                if (name is "door" or "thermostat" or "entity" && homeDevices.Find(value.ToString()) is [var device])
                {
                    turn.Ask(call.Tool, device);
                }

                foreach (var view in views)
                {
                    if (
                        name is "guest"
                        && view.Guests.FirstOrDefault(g =>
                            !g.Missing
                            && (
                                g.Name == value.ToString()
                                || value.GetValueKind() is JsonValueKind.Number && g.Vmid == value.GetValue<int>()
                            )
                        )
                            is { } guest
                    )
                    {
                        turn.Ask(
                            call.Tool,
                            new(view.Key, Kind.Guest, guest.Vmid.ToString(CultureInfo.InvariantCulture))
                        );
                    }

                    if (name is "node" or "target_node" && view.Nodes.Any(n => n.Name == value.ToString()))
                    {
                        turn.Ask(call.Tool, new(view.Key, Kind.Node, value.ToString()));
                    }
                }
            }

            if (call.Tool is "bulk_guests" or "remember" or "forget" or "set_reminder")
            {
                turn.Ask(call.Tool, null);
            }
        }
    }
}
