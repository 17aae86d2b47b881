using System.Runtime.CompilerServices;
using System.Text.Json;
using Jarvis.Automation.Jobs;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Platform.Core;
using Jarvis.Safety;
using Microsoft.Extensions.AI;

namespace Jarvis.Assistant.Chat;

/// <summary>
/// The agent loop: calls a model, runs its tool calls through the safety gate, and repeats until the model answers. The
/// server ends the answer itself if it only waits for an action or an approval, or has reached a limit.
/// </summary>
internal sealed class AgentLoop(
    SafetyKernel kernel,
    ICallerResolver callerResolver,
    LocalTools localTools,
    JobCombiner jobs,
    ActionWaits waits,
    OutcomeDescriber describer,
    FileHistoryFilter files,
    TimeProvider time
)
{
    private const int MaxSummaryLength = 300;

    [Limit("Time for which an answer waits for a read")]
    private static readonly TimeSpan ReadToolTimeout = TimeSpan.FromSeconds(60);
    private static readonly TimeSpan MaxReadToolTimeout = TimeSpan.FromMinutes(5);

    public async IAsyncEnumerable<TurnEvent> RunAsync(
        AgentTurn turn,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        var limits = new TurnLimits();
        var providerIndex = 0;
        var hasActed = false;
        var hasRequestedFiles = false;
        var actions = new ActionSequence(turn.IsOrdered, turn.SingleResponse, waits, time);
        yield return new TurnEvent.Routed(
            turn.Candidates[0].Name,
            turn.Candidates[0].Card?.Id,
            turn.Reasons,
            turn.ProviderErrors
        );
        for (var round = 1; round <= TurnLimits.MaxRounds; round++)
        {
            var provider = turn.Candidates[providerIndex];
            turn.Turn.Provider = provider.Name;
            turn.Turn.FileRecipient = provider.FileRecipient;
            var roundStart = turn.History.Count;
            // No user is present to continue the answer to a standing question, so its last round must answer.
            var canPause = provider.Card is not null && !turn.Turn.IsQuestion;
            var reply = new ModelReply(turn, provider, isLastRound: round == TurnLimits.MaxRounds && !canPause);
            await foreach (var text in reply.ReadAsync(cancellationToken))
            {
                yield return new TurnEvent.Token(text);
            }

            MarkIfWithoutFiles(turn, provider, roundStart, hasRequestedFiles);
            if (reply.Usage is { } usage)
            {
                yield return usage;
            }

            if (reply.Error is { } error)
            {
                var reason = ModelSelector.DescribeError(error, turn.Caller.Role);
                // After an action, do not fall back to the built-in assistant: it would start over and repeat the
                // action.
                var next = reply.HasText ? -1 : FindFallbackIndex(turn, providerIndex, hasActed);
                if (next < 0)
                {
                    yield return new TurnEvent.Failed($"PROVIDER_{error.Kind.ToString().ToUpperInvariant()}", reason);
                    yield break;
                }

                providerIndex = next;
                round--;
                yield return new TurnEvent.Routed(
                    turn.Candidates[providerIndex].Name,
                    turn.Candidates[providerIndex].Card?.Id,
                    Reasons: [reason],
                    ProviderErrors: [reason]
                );
                continue;
            }

            // A truncated response may be incomplete, so none of its tool calls are run.
            if (reply.TruncationReason is { } truncation)
            {
                yield return new TurnEvent.Failed("TRUNCATED", truncation);
                yield break;
            }

            if (reply.Calls.Count == 0)
            {
                yield return new TurnEvent.Finished(reply.FinishReason);
                yield break;
            }

            List<RequestedCall> requests = [];
            foreach (var (written, hasDuplicateId) in reply.Calls)
            {
                var call = turn.ResolveCall(written);
                hasRequestedFiles |= files.MayReturnFiles(written);
                requests.Add(new(call, hasDuplicateId, ExceedsLimit: !limits.TryAdd(CountsAsRead(call))));
            }

            requests = await jobs.CombineAsync(requests, turn, provider.Card is not null, cancellationToken);
            List<(RequestedCall Request, ToolAnswer Answer)> answers = [];
            foreach (var request in requests.Where(request => !request.StartsAtOnce))
            {
                yield return CreateStartedEvent(request);
            }

            // Reads run concurrently, and each is reported as soon as it finishes.
            var reads = requests
                .Where(IsRead)
                .Select(async request =>
                    (
                        Request: request,
                        StartedAt: time.GetTimestamp(),
                        Answer: await RunAsync(
                            turn,
                            provider,
                            actions,
                            request,
                            GetReadTimeout(request),
                            cancellationToken
                        )
                    )
                )
                .ToList();
            await foreach (var read in Task.WhenEach(reads))
            {
                var (request, startedAt, answer) = await read;
                answers.Add((request, answer));
                yield return CreateFinishedEvent(request, answer, time.GetElapsedTime(startedAt));
                // A read waits only for the consent to read files.
                if (answer.Approval is { } consent)
                {
                    yield return CreateApprovalEvent(request, consent);
                }
            }

            actions.BeginResponse();
            foreach (var (request, answer) in answers.Where(read => read.Answer.Approval is not null))
            {
                actions.Add(request.Call, answer);
            }

            foreach (var write in requests.Where(request => !IsRead(request)))
            {
                var startedAt = time.GetTimestamp();
                cancellationToken.ThrowIfCancellationRequested();
                // A call that is certain to be refused is not skipped, so that the gate records it and gives its reason.
                var skip = IsInvalid(write) || turn.Turn.IsQuestion ? null : actions.FindSkip(write.Call);
                var result = skip
                    ?? await RunAsync(turn, provider, actions, write, actions.GetWait(write.Call), cancellationToken);
                foreach (var (request, answer) in jobs.Split(write, result, turn.Caller))
                {
                    answers.Add((request, answer));
                    actions.Add(request.Call, answer);
                    // Another attempt, or a way around the failure, is no longer what the user's message asked for.
                    if (provider.Card is not null && answer.Status is ToolStatus.Failed or ToolStatus.Unknown)
                    {
                        turn.Turn.RevokeRequests();
                    }

                    hasActed |= answer.Status is not ToolStatus.Refused;
                    if (write.StartsAtOnce)
                    {
                        yield return CreateStartedEvent(request);
                    }

                    yield return CreateFinishedEvent(request, answer, time.GetElapsedTime(startedAt));
                }

                // Stopping the answer skips the steps that have not started.
                if (write.Call.Name is JobTools.RunTool && cancellationToken.IsCancellationRequested)
                {
                    kernel.Jobs.Withdraw(result.AuditId, turn.Caller);
                }

                if (result.Approval is { } approval)
                {
                    yield return CreateApprovalEvent(write, approval);
                }
            }

            var results = answers
                .SelectMany(a => CreateResults(turn, a.Request, a.Answer))
                .ToDictionary(result => result.CallId, StringComparer.Ordinal);
            turn.History.Add(
                new(ChatRole.Tool, [.. reply.Calls.Select(c => results[c.Call.CallId])])
                {
                    AdditionalProperties = Receipts.CreateCompletedMarker(
                        answers
                            .Where(a => !IsRead(a.Request) && a.Answer.Status is ToolStatus.Completed)
                            .Select(a => a.Request.Call.CallId)
                    ),
                }
            );
            MarkIfWithoutFiles(turn, provider, roundStart, hasRequestedFiles);
            // The built-in assistant reports its actions itself, without delay.
            if (provider.Card is null)
            {
                continue;
            }

            // A request continues by itself once its open actions have ended, so it needs no question.
            var pause = canPause ? limits.FindPause(round) : null;
            var mustWait =
                actions.MustWait
                || actions.HasOpenStep && (pause is not null || answers.TrueForAll(a => NeedsNoReply(a.Answer)));
            if ((mustWait ? describer.DescribeStatus(actions.Steps) : pause) is { } closing)
            {
                cancellationToken.ThrowIfCancellationRequested();
                turn.History.Add(new(ChatRole.Assistant, closing));
                MarkIfWithoutFiles(turn, provider, roundStart, hasRequestedFiles);
                yield return new TurnEvent.Token(closing);
                if (!mustWait)
                {
                    yield return new TurnEvent.Suggested([new(TurnLimits.ContinueMessage, null, null)]);
                }

                yield return new TurnEvent.Finished("stop");
                yield break;
            }
        }

        yield return new TurnEvent.Failed(
            "TOO_MANY_ROUNDS",
            $"The model called tools for {TurnLimits.MaxRounds} rounds without answering."
        );
    }

    /// <summary>Marks the messages of a round whose provider had no file content, so that every model can read them.</summary>
    private void MarkIfWithoutFiles(AgentTurn turn, ProviderCandidate provider, int roundStart, bool hasRequestedFiles)
    {
        // The built-in assistant uses only the results of its own answer.
        if (provider.Card is null ? !hasRequestedFiles : files.LacksConsent(provider, turn.Turn.Conversation))
        {
            foreach (var message in turn.History.Skip(roundStart))
            {
                FileHistoryFilter.Mark(message, mayQuoteFiles: false);
            }
        }
    }

    private static TurnEvent.ApprovalNeeded CreateApprovalEvent(RequestedCall request, Approval approval) =>
        new(
            request.Call.CallId,
            approval.Id,
            approval.Tool,
            approval.Tier,
            approval.KeywordRequired,
            approval.Plan.Summary,
            approval.ExpiresAt
        );

    private IEnumerable<FunctionResultContent> CreateResults(
        AgentTurn turn,
        RequestedCall request,
        ToolAnswer answer
    ) =>
        request.Steps.Count == 0
            ? [ToolResultFormatter.ForModel(kernel, turn.Turn, request.Call, answer, turn.Caller)]
            : ToolResultFormatter.ForCombinedCalls(kernel, turn.Turn, request.Steps, answer);

    private static int FindFallbackIndex(AgentTurn turn, int currentIndex, bool hasActed)
    {
        for (var i = currentIndex + 1; i < turn.Candidates.Count; i++)
        {
            if (turn.Candidates[i].Card is not null || !hasActed)
            {
                return i;
            }
        }

        return -1;
    }

    private bool IsRead(RequestedCall request) =>
        kernel.Invoker.Catalogue.Find(request.Call.Name) is { Tier: Tier.Green }
        || LocalTools.Contains(request.Call.Name);

    private bool CountsAsRead(FunctionCallContent call) =>
        kernel.Invoker.Catalogue.Find(call.Name) is { OnlyReads: true } || LocalTools.Contains(call.Name);

    /// <summary>Whether a model could only repeat what the server's status and the approval request say.</summary>
    private static bool NeedsNoReply(ToolAnswer answer) =>
        answer.Status is ToolStatus.AwaitingApproval
        || answer.Cause is CauseCode.FileConsent
        || answer.Tool is LocalTools.WithdrawRequest && !answer.IsError;

    private bool IsInvalid(RequestedCall request) =>
        request.IsRefused
        || request.ExceedsLimit
        || request.HasDuplicateId
        || kernel.Invoker.Catalogue.Find(request.Call.Name) is null or { Tier: Tier.Black };

    // A read that declares a longer timeout, such as an investigation, is waited for.
    private TimeSpan GetReadTimeout(RequestedCall request) =>
        kernel.Invoker.Catalogue.Find(request.Call.Name) is { Timeout: var timeout }
        && timeout > ReadToolTimeout
        && timeout <= MaxReadToolTimeout
            ? timeout
            : ReadToolTimeout;

    private TurnEvent.ToolStarted CreateStartedEvent(RequestedCall request) =>
        new(
            request.Call.CallId,
            request.Call.Name,
            GetDisplayArguments(request.Call),
            kernel.Invoker.Catalogue.Find(request.Call.Name)?.Tier
        );

    private static TurnEvent.ToolFinished CreateFinishedEvent(
        RequestedCall request,
        ToolAnswer answer,
        TimeSpan elapsed
    ) =>
        new(
            request.Call.CallId,
            request.Call.Name,
            answer.Status,
            answer.Verdict,
            answer.IsError,
            $"{answer.Text}{answer.VerificationNote}".TrimStart() is { Length: > 0 } text
                ? PlainText.Shown(text, MaxSummaryLength)
                : null,
            answer.AuditId,
            Math.Round(elapsed.TotalMilliseconds, 1),
            answer.Verification?.State,
            answer.Summary?.Result,
            answer.Cause
        );

    /// <summary>Returns the arguments of a call for display, or an empty object if they cannot be parsed.</summary>
    internal static JsonElement GetDisplayArguments(FunctionCallContent call) =>
        RawArguments.GetBytes(call) is { } bytes ? JsonElement.Parse(bytes.Span) : JsonElement.Parse("{}");

    /// <summary>Runs one call. Every call gets exactly one result, and only cancellation of the turn throws.</summary>
    private async Task<ToolAnswer> RunAsync(
        AgentTurn turn,
        ProviderCandidate provider,
        ActionSequence actions,
        RequestedCall request,
        TimeSpan timeout,
        CancellationToken cancellationToken
    )
    {
        var name = request.Call.Name;
        var tier = kernel.Invoker.Catalogue.Find(request.Call.Name)?.Tier;
        var validationError = request switch
        {
            { ExceedsLimit: true } => TurnLimits.Refusal,
            { HasDuplicateId: true } => "Another call in this response has the same id.",
            _ => null,
        };
        if (validationError is not null || RawArguments.GetBytes(request.Call) is not { } bytes)
        {
            var isUndeclared = validationError is null && RawArguments.IsUndeclared(request.Call);
            validationError ??= RawArguments.GetError(request.Call) ?? "The arguments are not complete JSON.";
            return ToolAnswer.FromOutcome(
                kernel.Invoker.Malformed(
                    name,
                    validationError,
                    turn.Caller,
                    turn.Turn,
                    isUndeclared ? VerdictCode.DenyBlack : VerdictCode.DenyArgs
                ),
                name,
                tier
            );
        }

        cancellationToken.ThrowIfCancellationRequested();
        if (LocalTools.Contains(name))
        {
            return localTools.Run(name, bytes, turn, provider, actions);
        }

        // An answer can take a long time. The user's role may have changed, or the account may have been deleted, since
        // it started.
        if (await callerResolver.ResolveByNameAsync(turn.Caller.Person!, cancellationToken) is not { } caller)
        {
            return ToolAnswer.FromOutcome(
                kernel.Invoker.Malformed(
                    name,
                    "The user's account no longer exists.",
                    turn.Caller,
                    turn.Turn,
                    VerdictCode.DenyRole
                ),
                name,
                tier
            );
        }

        if (tier is not Tier.Green)
        {
            turn.OnWriteStarted?.Invoke(request.Call.CallId);
        }

        var startedAt = time.GetTimestamp();
        var outcome = await kernel.Invoker.InvokeAsync(name, bytes, caller, turn.Turn, cancellationToken);
        // A Proxmox task keeps running after a timeout or cancellation. Its outcome is posted when it finishes.
        try
        {
            while (
                outcome is ToolOutcome.Running
                && timeout - time.GetElapsedTime(startedAt) is var remaining
                && remaining > TimeSpan.Zero
            )
            {
                outcome = await kernel
                    .Invoker.EndOfAsync(outcome.AuditId, cancellationToken)
                    .WaitAsync(remaining, time, cancellationToken)
                    ?? outcome;
            }
        }
        catch (Exception e) when (e is TimeoutException || e is OperationCanceledException && tier is not Tier.Green)
        {
            // The result carries the audit id, so the outcome can be posted later.
        }

        return ToolAnswer.FromOutcome(outcome, name, tier);
    }
}
