using System.Collections.Concurrent;
using Jarvis.Safety;
using Jarvis.Server.Assistant.Chat;
using Jarvis.Server.Assistant.Loop;

namespace Jarvis.Server.Assistant.Actions;

/// <summary>
/// Finishes requests whose answer has ended: waits for each action or decision, starts the next one, and then lets the model
/// continue. <see cref="ChatOutcomeReporter"/> posts the results. The conversation accepts new messages meanwhile.
/// </summary>
internal sealed partial class BackgroundActionService(
    ChatTurnRunner turnRunner,
    ChatContinuationService continuations,
    ChatRunRegistry runs,
    ChatOutcomeReporter outcomes,
    ChatAnnouncer announcer,
    QueuedCallStore store,
    ActiveRequests activeRequests,
    SafetyKernel kernel,
    ILogger<BackgroundActionService> log
) : IHostedService, IDisposable
{
    private const int MaxSummaryLength = 300;

    private readonly CancellationTokenSource _stopping = new();

    /// <summary>The approval whose outcome each request is waiting for.</summary>
    private readonly ConcurrentDictionary<ActionSequence, string> _awaitedApprovals = new();

    /// <summary>Whether a request of this conversation has not ended yet.</summary>
    public bool IsActive(string session) => activeRequests.IsActive(session);

    /// <summary>Whether a request of this conversation can proceed without a user's decision.</summary>
    public bool IsWorking(string session)
    {
        var requests = activeRequests.GetRequests(session);
        return requests.Exists(request =>
            !_awaitedApprovals.TryGetValue(request.Actions, out var id)
            || kernel.Approvals.Find(id)?.State is not ApprovalState.Requested
        );
    }

    public Task StartAsync(CancellationToken cancellationToken)
    {
        turnRunner.MovedToBackground += Adopt;
        return Task.CompletedTask;
    }

    public Task StopAsync(CancellationToken cancellationToken)
    {
        turnRunner.MovedToBackground -= Adopt;
        return _stopping.CancelAsync();
    }

    public void Dispose() => _stopping.Dispose();

    // Called before the answer's run ends. Results are posted only after that, so none can be missed.
    private void Adopt(BackgroundRequest request, IReadOnlyList<ChatToolLine> calls)
    {
        var pending = request
            .Actions.Steps.Where(s => s.Answer.Status is ToolStatus.Running or ToolStatus.AwaitingApproval)
            .ToDictionary(
                s => s,
                s => WaitForOutcomeAsync(request, calls.Last(c => c.CallId == s.Call.CallId && c.IsOpen))
            );
        var stopping = _stopping.Token;
        activeRequests.Add(request);
        _ = Task.Run(() => FinishAsync(request, pending, stopping), CancellationToken.None);
    }

    private async Task FinishAsync(
        BackgroundRequest request,
        Dictionary<ActionStep, Task<ToolAnswer?>> pending,
        CancellationToken cancellationToken
    )
    {
        try
        {
            var actions = request.Actions;
            foreach (var step in actions.Steps.Where(s => s.Answer.Status is ToolStatus.Queued))
            {
                foreach (var blocker in actions.GetBlockers(step))
                {
                    await CompleteAsync(request, blocker, pending[blocker], cancellationToken);
                }

                if (
                    step.Answer.Status is ToolStatus.Queued
                    && !await RunQueuedAsync(request, step, pending, cancellationToken)
                )
                {
                    return;
                }
            }

            // Without a model, nothing follows the decisions.
            foreach (
                var step in actions.Steps.Where(s =>
                    s.Answer.Status is ToolStatus.Running || s.IsOpen && request.Provider is not null
                )
            )
            {
                await CompleteAsync(request, step, pending[step], cancellationToken);
            }

            if (request.Provider is not null)
            {
                await FollowUpAsync(request, cancellationToken);
            }
        }
        catch (OperationCanceledException) when (cancellationToken.IsCancellationRequested)
        {
            // The next start reports where the request stopped.
        }
        catch (Exception e)
        {
            LogFailed(request.Session, e);
            await EndAsync(request, "The request stopped with an internal error.")
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
        finally
        {
            activeRequests.Remove(request);
            _awaitedApprovals.TryRemove(request.Actions, out _);
        }
    }

    /// <summary>Returns false if the conversation or the answer has been deleted, which cancels the queued steps.</summary>
    private async Task<bool> RunQueuedAsync(
        BackgroundRequest request,
        ActionStep step,
        Dictionary<ActionStep, Task<ToolAnswer?>> pending,
        CancellationToken cancellationToken
    )
    {
        if (!request.Actions.TryDequeue(step))
        {
            await SkipCancelledAsync(request, step, cancellationToken);
            return true;
        }

        var stored = await store.ListAsync(request.Session, cancellationToken);
        if (stored.Find(c => c.Call.CallId == step.Call.CallId) is not { } queued)
        {
            return false;
        }

        if (request.Actions.DependsOnFailure(step))
        {
            step.Skip();
        }
        else
        {
            // A later message may have taken the request back in words that only the model understands.
            if (request.Actions.IsSuperseded && step.IsFromModel)
            {
                request.Turn.RevokeRequests();
            }

            // If the server dies during the call, the next start must not report it as not run.
            var unknown = queued.Call with { Status = ToolStatus.Unknown };
            await store.UpdateAsync(queued with { Call = unknown }, cancellationToken);
            await step.RunAsync(TimeSpan.Zero, cancellationToken);
        }

        var call = ToLine(queued.Call, step.Answer);
        if (step.Answer.Status is not ToolStatus.Refused)
        {
            pending[step] = WaitForOutcomeAsync(request, call);
        }

        await store.UpdateAsync(queued with { Call = call }, CancellationToken.None);
        runs.NotifyChanged(request.Caller.User, new(ChatChangeKind.Added, request.Session, null));
        switch (step.Answer.Status)
        {
            case ToolStatus.Refused:
                await outcomes.PostNotRunAsync(call, request.Session, request.Caller.User, request.Turn.Channel);
                break;
            case ToolStatus.AwaitingApproval:
                announcer.Announce(
                    request.Session,
                    $"Waiting for approval: {request.Actions.Describe(step)}.",
                    call.ApprovalId!
                );
                break;
            default:
                await CompleteAsync(request, step, pending[step], cancellationToken);
                break;
        }

        return true;
    }

    private async Task<ToolAnswer?> WaitForOutcomeAsync(BackgroundRequest request, ChatToolLine call)
    {
        var answer = await outcomes.WaitForOutcomeAsync(
            call,
            request.Session,
            request.Caller.User,
            request.Turn.Channel
        );
        // What a model does after a denial or a failure is no longer what the user's message asked for.
        if (request.Provider is not null && answer?.Succeeded is not true)
        {
            request.Turn.RevokeRequests();
        }

        return answer;
    }

    /// <summary>Waits for a step. A cancellation meanwhile is reported at once, not when the step ends.</summary>
    private async Task CompleteAsync(
        BackgroundRequest request,
        ActionStep step,
        Task<ToolAnswer?> outcome,
        CancellationToken cancellationToken
    )
    {
        if (step.Answer.Approval is { } approval)
        {
            _awaitedApprovals[request.Actions] = approval.Id;
        }

        await Task.WhenAny(outcome, request.Actions.Cancellation).WaitAsync(cancellationToken);
        if (request.Actions.IsCancelled)
        {
            foreach (var queued in request.Actions.Steps.Where(s => s.Answer.Status is ToolStatus.Queued))
            {
                await SkipCancelledAsync(request, queued, cancellationToken);
            }
        }

        step.Answer = await outcome.WaitAsync(cancellationToken) ?? step.Answer with { Status = ToolStatus.Unknown };
    }

    private async Task SkipCancelledAsync(
        BackgroundRequest request,
        ActionStep step,
        CancellationToken cancellationToken
    )
    {
        step.Skip("You cancelled or edited the request.");
        // The stored answer is gone if the user edited the request, so the call is rebuilt from the step.
        var args = AgentLoop.GetDisplayArguments(step.Call);
        var call = new ChatToolLine(
            step.Call.CallId,
            step.Call.Name,
            args,
            null,
            null,
            null,
            false,
            null,
            null,
            null,
            null
        );
        var skipped = ToLine(call, step.Answer);
        var stored = await store.ListAsync(request.Session, cancellationToken);
        if (stored.Find(c => c.Call.CallId == step.Call.CallId) is { } queued)
        {
            skipped = ToLine(queued.Call, step.Answer);
            await store.UpdateAsync(queued with { Call = skipped }, CancellationToken.None);
        }

        await outcomes.PostNotRunAsync(skipped, request.Session, request.Caller.User, request.Turn.Channel);
    }

    private static ChatToolLine ToLine(ChatToolLine call, ToolAnswer answer) =>
        call with
        {
            Status = answer.Status,
            Verdict = answer.Verdict,
            IsError = answer.IsError,
            Summary = answer.Text is { } text ? PlainText.Shown(text, MaxSummaryLength) : null,
            AuditId = answer.AuditId,
            ApprovalId = answer.Approval?.Id,
            Verification = answer.Verification?.State,
            Milliseconds = null,
        };

    /// <summary>Lets the model continue, unless the user has ended the request or is not there to answer.</summary>
    private async Task FollowUpAsync(BackgroundRequest request, CancellationToken cancellationToken)
    {
        if (request.HasFailed)
        {
            await EndAsync(request, "The model did not finish the request.");
            return;
        }

        var steps = request.Actions.Steps;
        string? reason = null;
        if (request.Actions.IsCancelled || steps.Any(s => s.Answer.Verdict is ChatOutcomeReporter.WithdrawnVerdict))
        {
            reason = "You cancelled the request.";
        }
        else if (steps.Any(s => s.Answer.Verdict == Verdict.NameOf(VerdictCode.DenyExpired)))
        {
            reason = ChatContinuationService.ExpiredReason;
        }

        if (reason is null)
        {
            await continuations.ContinueAsync(request, cancellationToken);
        }
        else if (request.Progress.Answers > 1 || steps.Any(s => s.Answer.Status is not ToolStatus.Refused))
        {
            // Otherwise nothing ran, and the outcomes have said so.
            await EndAsync(request, reason);
        }
    }

    private Task EndAsync(BackgroundRequest request, string reason) =>
        continuations.EndAsync(request.Session, request.Caller.User, request.Progress.AfterLine, reason);

    [LoggerMessage(Level = LogLevel.Error, Message = "The background actions of conversation {Session} failed.")]
    private partial void LogFailed(string session, Exception exception);
}
