using Jarvis.Integrations.Clusters;
using Jarvis.Safety;
using Microsoft.Extensions.AI;

namespace Jarvis.Assistant.Chat;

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
    bool SingleResponse = false,
    PageContext? Page = null,
    string? TimeZone = null
)
{
    /// <inheritdoc cref="ChatRequest.IsGuessed"/>
    public bool IsGuessed { get; init; }
}

/// <summary>
/// Orchestrates a chat turn: parses the message, selects providers, runs the agent loop and stores the answer. A
/// conversation has one answer in progress at a time.
/// </summary>
internal sealed class ChatOrchestrator(
    ConversationStore conversationStore,
    ChatRunRegistry runs,
    ChatMessageInterpreter interpreter,
    BuiltInIntentResolver builtInIntents,
    DialogueContextStore contexts,
    GateTurnFactory gateTurns,
    ProviderSelector providerSelector,
    MemoryPromptBuilder memoryPromptBuilder,
    ChatTurnRunner runner,
    ChatRecorder recorder,
    ActiveRequests activeRequests,
    LiveClusters clusters,
    TimeProvider time
)
{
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
        // The user did not start a continuation, so it must not keep them from taking its request back.
        if (runs.FindActive(id) is { IsContinuation: true } continuation && IsRetraction(request.Message))
        {
            continuation.Cancel();
            await continuation.Completion.WaitAsync(cancellationToken);
        }

        // A client that has received the final event may send the next message before the answer is stored.
        if (runs.FindActive(id) is { HasFinalEvent: true } last)
        {
            await last.Completion.WaitAsync(cancellationToken);
        }

        try
        {
            using var scope = AmbientScope.Enter(request.Caller.Access);
            return runs.Start(id, request.Caller.User, run => AnswerAsync(request, id, run));
        }
        catch (ChatBusyException) when (request.SessionId is null)
        {
            await conversationStore.DeleteAsync(request.Caller.User, id, CancellationToken.None);
            throw;
        }
    }

    private bool IsRetraction(string message) =>
        Retraction.Find(new(message, [.. clusters.All.Select(c => c.Current.View)])) is not null;

    private async IAsyncEnumerable<TurnEvent> AnswerAsync(ChatTurnRequest request, string id, ChatRun run)
    {
        var caller = request.Caller;
        var cancellationToken = run.CancellationToken;
        // Another message may have been answered between the validation of this edit and the start of its run.
        if (
            request.From is not null
            && await conversationStore.GetLastUserLineAsync(caller.User, id, cancellationToken) is { } lastLine
            && lastLine != request.From
        )
        {
            yield return new TurnEvent.Failed("CHAT_MOVED_ON", ChatRequestHandler.StaleEditMessage);
            yield break;
        }

        if (request.From is { } line)
        {
            activeRequests.CancelAll(id);
            await conversationStore.TruncateAsync(caller.User, id, line, cancellationToken);
        }

        if (await conversationStore.GetHistoryAsync(caller.User, id, cancellationToken) is not { } stored)
        {
            yield break;
        }

        if (stored.IsUnanswered)
        {
            await recorder.SaveUnansweredAsync(id, cancellationToken);
        }

        var question = new ChatMessage(ChatRole.User, request.Message);
        // Save the question while the model is called. Nothing is published or run until it is saved.
        var questionSaved = Task.Run(() => recorder.SaveQuestionAsync(question, id, run), CancellationToken.None);

        try
        {
            var message = await interpreter.InterpretAsync(request, id, stored, questionSaved, cancellationToken);
            using var chatClient = new RuleBasedChatClient(
                clusters,
                token => builtInIntents.ResolveAsync(message, caller, token),
                message.Context,
                time
            );
            var answerBuilder = new AnswerBuilder(run, time);
            var turn = gateTurns.Create(request, id, message, stored, answerBuilder);
            var (providers, summaryProvider) = await providerSelector.SelectAsync(
                request,
                message,
                id,
                stored,
                chatClient,
                cancellationToken
            );
            var readers = providers.Candidates.Select(candidate => candidate.Name);
            // The built-in assistant does not use memories.
            var memory = providers.Candidates[0].Card is null
                ? null
                : await memoryPromptBuilder.BuildAsync(
                    caller.User,
                    readers,
                    message.Utterance,
                    turn,
                    cancellationToken
                );
            var history = stored.History;
            if (stored.IsUnanswered)
            {
                history.Add(new(ChatRole.Assistant, ChatRecorder.UnansweredMessage));
            }

            history.Add(question);
            var chat = new ChatTurn
            {
                Caller = caller,
                Turn = turn,
                Providers = providers,
                SummaryProvider = summaryProvider,
                Memory = memory,
                PageDescription = request.Page?.Describe(message.Context),
                ModelHint = message.Intent.ModelHint,
                TimeZone = request.TimeZone,
                Stored = stored,
                History = history,
                Message = request.Message,
                SingleResponse = request.SingleResponse,
                Progress = new(stored.Lines is [.., var last] ? last.Number : 0),
                QuestionSaved = questionSaved,
                GetProposals = () => chatClient.Proposal?.Requests ?? [],
                GetSuggestion = () => chatClient.Suggestion,
                GetResults = () => chatClient.Results,
            };
            await foreach (var turnEvent in runner.RunAsync(chat, answerBuilder, run))
            {
                yield return turnEvent;
            }

            contexts.Save(id, GetNextContext(chatClient, message.Intent, answerBuilder));
        }
        finally
        {
            // However the turn ended, the question must be saved before the next one.
            await questionSaved;
        }
    }

    private static DialogueContext GetNextContext(
        RuleBasedChatClient chatClient,
        Intent intent,
        AnswerBuilder answerBuilder
    )
    {
        var next = chatClient.NextContext;
        if (answerBuilder.Provider != RuleBasedChatClient.Name)
        {
            var earlier = intent is Intent.ToolCalls { HasOwnSubject: true } ? null : next.Target;
            next = next with { Target = (intent as Intent.ToolCalls)?.Target ?? intent.Subject ?? earlier };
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

        return next;
    }
}
