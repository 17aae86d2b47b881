using Jarvis.Safety;

namespace Jarvis.Assistant.Chat;

/// <summary>
/// Finishes requests whose answer has ended: waits for their actions and decisions, and then lets the model continue.
/// <see cref="ChatOutcomeReporter"/> posts the results. The conversation accepts new messages meanwhile.
/// </summary>
internal sealed partial class BackgroundActionService(
    ChatTurnRunner turnRunner,
    ChatContinuationService continuations,
    ChatOutcomeReporter outcomes,
    ActiveRequests activeRequests,
    SafetyKernel kernel,
    ILogger<BackgroundActionService> log
) : IHostedService, IDisposable
{
    private readonly CancellationTokenSource _stopping = new();

    /// <summary>Whether a request of this conversation has not ended yet.</summary>
    public bool IsActive(string session) => activeRequests.IsActive(session);

    /// <summary>Whether a request of this conversation can proceed without a user's decision.</summary>
    public bool IsWorking(string session)
    {
        var requests = activeRequests.GetRequests(session);
        return requests.Exists(request =>
            request.OpenCalls is not [{ ApprovalId: { } id }, ..]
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
    private void Adopt(BackgroundRequest request)
    {
        var pending = request
            .OpenCalls.Select(call =>
                outcomes.WaitForOutcomeAsync(call, request.Session, request.Caller.User, request.Turn.Channel)
            )
            .ToList();
        var stopping = _stopping.Token;
        activeRequests.Add(request);
        _ = Task.Run(() => FinishAsync(request, pending, stopping), CancellationToken.None);
    }

    private async Task FinishAsync(
        BackgroundRequest request,
        List<Task<ToolAnswer?>> pending,
        CancellationToken cancellationToken
    )
    {
        try
        {
            List<ToolAnswer?> answers = [];
            foreach (var outcome in pending)
            {
                answers.Add(await outcome.WaitAsync(cancellationToken));
                request.OpenCalls = [.. request.OpenCalls.Skip(1)];
            }

            if (request.Provider is not null)
            {
                await FollowUpAsync(request, answers, cancellationToken);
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
        }
    }

    /// <summary>Lets the model continue, unless the user has ended the request or is not there to answer.</summary>
    private async Task FollowUpAsync(
        BackgroundRequest request,
        List<ToolAnswer?> answers,
        CancellationToken cancellationToken
    )
    {
        if (request.HasFailed)
        {
            await EndAsync(request, "The model did not finish the request.");
            return;
        }

        // The answer that withdrew the calls has taken the request over.
        if (answers.TrueForAll(answer => answer?.Verdict is ChatOutcomeReporter.ReplacedVerdict))
        {
            return;
        }

        // What a model does after a denial or a failure is no longer what the user's message asked for.
        if (answers.Exists(answer => answer?.Succeeded is not true))
        {
            request.Turn.RevokeRequests();
        }

        var hasRun =
            answers.Exists(answer => answer?.Status is not ToolStatus.Refused)
            || request.Calls.Any(call => !call.IsOpen && call.Status is not ToolStatus.Refused);
        string? reason = null;
        if (request.IsCancelled || answers.Exists(answer => answer?.Verdict is ChatOutcomeReporter.WithdrawnVerdict))
        {
            reason = "You cancelled the request.";
        }
        else if (answers.Exists(answer => answer?.Verdict == Verdict.NameOf(VerdictCode.DenyExpired)))
        {
            reason = ChatContinuationService.ExpiredReason;
        }

        if (reason is null)
        {
            await continuations.ContinueAsync(request, cancellationToken);
        }
        else if (request.Progress.Answers > 1 || hasRun)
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
