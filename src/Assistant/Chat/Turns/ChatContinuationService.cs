using System.Globalization;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Platform.Core;
using Jarvis.Safety;
using Microsoft.Extensions.Options;

namespace Jarvis.Assistant.Chat;

/// <summary>
/// Calls the model again when the actions of its answer have ended, until the request is done. If the model cannot
/// finish the request, the server says where it stopped.
/// </summary>
internal sealed class ChatContinuationService(
    ConversationStore conversationStore,
    ChatRunRegistry runs,
    ModelSelector modelSelector,
    ChatTurnRunner runner,
    ChatAnnouncer announcer,
    DialogueContextStore contexts,
    ActionHistoryRecorder actionHistory,
    JobOutcomeReader jobs,
    ICallerResolver callerResolver,
    SafetyKernel kernel,
    IOptions<AgentOptions> options,
    TimeProvider time
)
{
    /// <summary>The most answers to one request. Stops a model that would start actions forever.</summary>
    [Limit("Answers of a model to one request")]
    internal const int MaxAnswers = 25;
    internal const string ExpiredReason = "The request stopped, because an approval request expired.";
    private const int MaxSpokenLength = 500;
    private const decimal MicrosPerUsd = 1_000_000;
    private static readonly TimeSpan RetryDelay = TimeSpan.FromSeconds(1);

    /// <summary>Completes when the model's next answer has ended, which can hand over further actions.</summary>
    public async Task ContinueAsync(BackgroundRequest request, CancellationToken cancellationToken)
    {
        var candidate = await modelSelector.FindAvailableAsync(request.Provider!, request.Session, cancellationToken);
        if (await FindObstacleAsync(request, candidate, cancellationToken) is { } obstacle)
        {
            await EndAsync(request.Session, request.Caller.User, request.Progress.AfterLine, obstacle);
            return;
        }

        var run = await StartAsync(request, candidate!, cancellationToken);
        var answer = new AnswerBuilder(null, time);
        await foreach (var runEvent in run.ReadAsync(0, cancellationToken))
        {
            answer.Apply(runEvent.Happened);
        }

        await run.Completion.WaitAsync(cancellationToken);
        if (
            answer.Details is { Stopped: false, Error: null, Cut: not ChatTruncationReason.ServerStopped }
            || answer.Tools.Any(call => call.IsOpen)
        )
        {
            var isSpeakable = answer.Details.Unproven is null && answer.Text.Length <= MaxSpokenLength;
            announcer.Announce(
                request.Session,
                isSpeakable ? answer.Text : "There is a new report in the chat.",
                [.. answer.Tools.Select(call => call.ApprovalId).OfType<string>()]
            );
        }
        else if (FindInterruption(request, answer) is { } reason)
        {
            await EndAsync(request.Session, request.Caller.User, request.Progress.AfterLine, reason);
        }
    }

    /// <summary>
    /// Continues the request of a call that ended after a restart, once none of its calls is open. What the user's
    /// message allowed is no longer known, so every change asks.
    /// </summary>
    public async Task ContinueAfterRestartAsync(
        ChatToolLine call,
        string session,
        string userName,
        string channel,
        bool hasExpired,
        CancellationToken cancellationToken
    )
    {
        var lines = await conversationStore.GetLinesAsync(userName, session, all: false, cancellationToken) ?? [];
        if (
            lines is not [.., { Role: "outcome" } last]
            || !last.Tools.Any(call.IsSameRun)
            || RequestLog.FindAnswerToContinue(lines, call) is not { } answer
            || await callerResolver.ResolveByNameAsync(userName, cancellationToken) is not { } caller
        )
        {
            return;
        }

        var start = RequestLog.FindStart(lines, answer);
        if (RequestLog.GetChanges(lines, start, kernel.Invoker.Catalogue).Exists(change => change.IsOpen))
        {
            return;
        }

        if (hasExpired)
        {
            await EndAsync(session, userName, start, ExpiredReason);
            return;
        }

        var request = new BackgroundRequest
        {
            Caller = caller,
            Turn = new(channel, session) { ConfirmsUnrequestedCalls = true, AnswerAtOnce = true },
            Message = lines.FirstOrDefault(line => line.Number == start)?.Text ?? "",
            Provider = answer.Provider,
            Progress = new(start),
        };
        await ContinueAsync(request, cancellationToken);
    }

    /// <summary>Posts why a request ends here, with the server's summary of its changes.</summary>
    public async Task EndAsync(string session, string userName, int afterLine, string reason)
    {
        await runs.WaitUntilIdleAsync(session);
        var lines = await conversationStore.GetLinesAsync(userName, session, all: false, CancellationToken.None) ?? [];
        var changes = RequestLog.GetChanges(lines, afterLine, kernel.Invoker.Catalogue);
        var steps = changes.SelectMany(change => jobs.ListSteps(change, userName));
        var summary = RequestLog.Summarize([.. steps], actionHistory.Describe);
        await announcer.PostNoticeAsync(session, userName, $"{reason} {summary}".TrimEnd());
    }

    /// <summary>Returns why an answer broke off. A model's own error and a retraction are reported elsewhere.</summary>
    private static string? FindInterruption(BackgroundRequest request, AnswerBuilder answer)
    {
        if (answer.Error == ChatRunRegistry.InternalErrorEvent.Code)
        {
            return "The request stopped with an internal error.";
        }

        var isStoppedByUser = answer.Details is { Stopped: true, Cut: not ChatTruncationReason.ServerStopped };
        return isStoppedByUser && !request.IsCancelled ? "You stopped the request." : null;
    }

    private async Task<string?> FindObstacleAsync(
        BackgroundRequest request,
        ProviderCandidate? candidate,
        CancellationToken cancellationToken
    )
    {
        // The request was made with the access that the user had then.
        var current = await callerResolver.ResolveByNameAsync(request.Caller.User, cancellationToken);
        if (current is null || (current.Access is { } scope && !scope.Contains(request.Caller.Access)))
        {
            return "The request stopped, because your access has changed.";
        }

        if (candidate is null)
        {
            return $"The request stopped, because {request.Provider} is unavailable.";
        }

        if (request.Progress.Answers >= MaxAnswers)
        {
            return $"The request stopped at its limit of {MaxAnswers} answers. Say “continue” to go on.";
        }

        var maxUsd = options.Value.RequestUsd;
        return request.Progress.CostMicros > maxUsd * MicrosPerUsd
            ? string.Create(
                CultureInfo.InvariantCulture,
                $"The request stopped at its cost limit of {maxUsd:0.00} USD. Say “continue” to go on."
            )
            : null;
    }

    private async Task<ChatRun> StartAsync(
        BackgroundRequest request,
        ProviderCandidate candidate,
        CancellationToken cancellationToken
    )
    {
        while (true)
        {
            try
            {
                using var scope = AmbientScope.Enter(request.Caller.Access);
                return runs.Start(request.Session, request.Caller.User, run => AnswerAsync(request, candidate, run));
            }
            catch (ChatBusyException)
            {
                var busy = runs.FindActive(request.Session)?.Completion
                    ?? Task.Delay(RetryDelay, time, cancellationToken);
                await busy.WaitAsync(cancellationToken);
            }
        }
    }

    private async IAsyncEnumerable<TurnEvent> AnswerAsync(
        BackgroundRequest request,
        ProviderCandidate candidate,
        ChatRun run
    )
    {
        run.IsContinuation = true;
        contexts.DiscardProposal(request.Session);
        var stored = await conversationStore.GetHistoryAsync(
            request.Caller.User,
            request.Session,
            run.CancellationToken
        );
        // The user may have deleted the conversation or cancelled the request while this answer waited for its turn.
        if (stored is null || request.IsCancelled)
        {
            yield return new TurnEvent.Finished(ChatRunRegistry.Stopped);
            yield break;
        }

        // A later message may have taken the request back in words that only the model understands.
        if (request.IsSuperseded)
        {
            request.Turn.RevokeRequests();
        }

        if (stored.Tainted)
        {
            request.Turn.Mark(GateTurnFactory.EarlierTurnsSource);
        }

        var chat = new ChatTurn
        {
            Caller = request.Caller,
            Turn = request.Turn,
            Providers = new([candidate], ["The model continues the request with the results of its actions."]),
            Memory = request.Memory,
            TimeZone = request.TimeZone,
            Stored = stored,
            History = stored.History,
            Notice = ChatAnnouncer.CreateNotice(DescribeTask(request)),
            Message = request.Message,
            Progress = request.Progress,
        };
        await foreach (var turnEvent in runner.RunAsync(chat, new AnswerBuilder(run, time), run))
        {
            yield return turnEvent;
        }
    }

    private static string DescribeTask(BackgroundRequest request)
    {
        var laterMessages = request.IsSuperseded
            ? " The user has written again since. If that changed or withdrew the request, follow the later message."
            : "";
        return $"""
            The actions above have ended. The user's request was: "{request.Message}"{laterMessages}
            Continue with its remaining steps, including those that were skipped because an action had not finished.
            Do not repeat an action that completed or that the user denied, and skip the steps that depend on one that did not succeed.
            If nothing remains, give one short summary of the whole request: what was done and verified, and what was not.
            """;
    }
}
