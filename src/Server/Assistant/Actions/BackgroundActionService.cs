using Jarvis.Safety;
using Jarvis.Server.Assistant.Chat;
using Jarvis.Server.Assistant.Loop;
using Jarvis.Server.Assistant.Memory;
using Jarvis.Server.Platform.Workers;
using Microsoft.Extensions.AI;

namespace Jarvis.Server.Assistant.Actions;

/// <summary>
/// Finishes requests whose answer has ended: waits for each action, starts the next one, and then lets the model
/// continue. <see cref="ChatOutcomeReporter"/> posts the results. The conversation accepts new messages meanwhile.
/// </summary>
internal sealed partial class BackgroundActionService(
    ChatTurnRunner turnRunner,
    ChatContinuationService continuations,
    ChatRunRegistry runs,
    ChatOutcomeReporter outcomes,
    QueuedCallStore store,
    ActiveRequests activeRequests,
    ActionHistoryRecorder actionHistory,
    SafetyKernel kernel,
    TimeProvider time,
    ILogger<BackgroundActionService> log,
    WorkerSupervisor supervisor
) : Worker(supervisor, "recovery of chat actions")
{
    /// <summary>How often a model may continue one request. Stops a model that would start actions forever.</summary>
    private const int MaxResumes = 10;
    private const int MaxSummaryLength = 300;
    private const int MaxSpokenLength = 500;
    private const string SupersededNotice =
        "Any remaining steps of the earlier request were not run, because you sent another message.";
    private static readonly TimeSpan RetryDelay = TimeSpan.FromSeconds(1);

    private readonly CancellationTokenSource _stopping = new();

    /// <summary>Whether a request of this conversation is still being worked on in the background.</summary>
    public bool IsActive(string session) => activeRequests.IsActive(session);

    public override Task StartAsync(CancellationToken cancellationToken)
    {
        turnRunner.MovedToBackground += Adopt;
        return base.StartAsync(cancellationToken);
    }

    public override async Task StopAsync(CancellationToken cancellationToken)
    {
        turnRunner.MovedToBackground -= Adopt;
        await _stopping.CancelAsync();
        await base.StopAsync(cancellationToken);
    }

    public override void Dispose()
    {
        _stopping.Dispose();
        base.Dispose();
    }

    /// <summary>Reports the calls that were queued when the server last stopped. They are never started after a restart.</summary>
    protected override async Task WorkAsync(CancellationToken stoppingToken)
    {
        const string Reason = "The server restarted before this step started.";
        try
        {
            foreach (var queued in await store.ListAsync(null, stoppingToken))
            {
                if (runs.FindActive(queued.Session) is not null || IsActive(queued.Session))
                {
                    continue;
                }

                var call = queued.Call with
                {
                    Status = ToolStatus.Refused,
                    Verdict = ActionStep.SkippedVerdict,
                    IsError = true,
                    Summary = Reason,
                };
                await store.UpdateAsync(queued with { Call = call }, stoppingToken);
                await PostNotRunAsync(queued with { Call = call }, "chat");
            }
        }
        catch (Exception e) when (!stoppingToken.IsCancellationRequested)
        {
            LogRecoveryFailed(e);
        }
    }

    // Called before the answer's run ends. Results are posted only after that, so none can be missed.
    private void Adopt(BackgroundRequest request, IReadOnlyList<ChatToolLine> calls)
    {
        var pending = request
            .Actions.Steps.Where(s => s.Answer.Status is not ToolStatus.Queued && request.Actions.BlocksLaterSteps(s))
            .ToDictionary(s => s, s => WaitForOutcomeAsync(request, calls.First(c => c.CallId == s.Call.CallId)));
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
            foreach (var step in request.Actions.Steps)
            {
                if (pending.TryGetValue(step, out var outcome))
                {
                    await CompleteAsync(request, step, outcome, cancellationToken);
                }
                else if (
                    step.Answer.Status is ToolStatus.Queued
                    && !await RunQueuedAsync(request, step, cancellationToken)
                )
                {
                    return;
                }
            }

            await FollowUpAsync(request, cancellationToken);
        }
        catch (OperationCanceledException) when (cancellationToken.IsCancellationRequested)
        {
            // The next start reports the calls that are still queued.
        }
        catch (Exception e)
        {
            LogFailed(request.Session, e);
        }
        finally
        {
            activeRequests.Remove(request);
        }
    }

    /// <summary>Returns false if the conversation or the answer has been deleted, which cancels the queued steps.</summary>
    private async Task<bool> RunQueuedAsync(
        BackgroundRequest request,
        ActionStep step,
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
            // If the server dies during the call, the next start must not report it as not run.
            var unknown = queued.Call with { Status = ToolStatus.Unknown };
            await store.UpdateAsync(queued with { Call = unknown }, cancellationToken);
            await step.RunAsync(TimeSpan.Zero, cancellationToken);
        }

        queued = queued with { Call = ToLine(queued.Call, step.Answer) };
        Task<ToolAnswer?>? outcome = null;
        if (step.Answer.Status is ToolStatus.AwaitingApproval && !request.Actions.BlocksLaterSteps(step))
        {
            outcomes.Track(queued.Call, request.Session, request.Caller.User, request.Turn.Channel);
        }
        else if (step.Answer.Status is not ToolStatus.Refused)
        {
            outcome = WaitForOutcomeAsync(request, queued.Call);
        }

        await store.UpdateAsync(queued, CancellationToken.None);
        runs.NotifyChanged(request.Caller.User, new(ChatChangeKind.Added, request.Session, null));
        if (step.Answer.Status is ToolStatus.Refused)
        {
            await PostNotRunAsync(queued, request.Turn.Channel);
        }
        else if (step.Answer.Status is ToolStatus.AwaitingApproval)
        {
            outcomes.Announce(request.Session, $"Please approve in the dashboard: {request.Actions.Describe(step)}.");
        }

        if (outcome is not null)
        {
            await CompleteAsync(request, step, outcome, cancellationToken);
        }

        return true;
    }

    private Task<ToolAnswer?> WaitForOutcomeAsync(BackgroundRequest request, ChatToolLine call) =>
        outcomes.WaitForOutcomeAsync(call, request.Session, request.Caller.User, request.Turn.Channel);

    /// <summary>Waits for a step. A cancellation meanwhile is reported at once, not when the step ends.</summary>
    private async Task CompleteAsync(
        BackgroundRequest request,
        ActionStep step,
        Task<ToolAnswer?> outcome,
        CancellationToken cancellationToken
    )
    {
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
        var skipped = new QueuedCall(request.Session, request.Caller.User, 0, ToLine(call, step.Answer));
        var stored = await store.ListAsync(request.Session, cancellationToken);
        if (stored.Find(c => c.Call.CallId == step.Call.CallId) is { } queued)
        {
            skipped = queued with { Call = ToLine(queued.Call, step.Answer) };
            await store.UpdateAsync(skipped, CancellationToken.None);
        }

        await PostNotRunAsync(skipped, request.Turn.Channel);
    }

    private Task PostNotRunAsync(QueuedCall queued, string channel)
    {
        var headline = $"Not run: {actionHistory.Describe(queued.Call.Name, queued.Call.Args)}.";
        return outcomes.PostAsync(queued.Call, queued.Session, queued.UserName, channel, headline, queued.Call.Summary);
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

    /// <summary>After success the model may continue with the request. After a failure or another message it can only comment.</summary>
    private async Task FollowUpAsync(BackgroundRequest request, CancellationToken cancellationToken)
    {
        if (request.Provider is not { } provider)
        {
            return;
        }

        var steps = request.Actions.Steps;
        if (
            request.Actions.Depth >= MaxResumes
            || steps.Any(s => !s.Succeeded && s.Answer.Status is not ToolStatus.AwaitingApproval)
        )
        {
            continuations.Comment(request.Caller, request.Turn.Channel, request.Session, provider);
            return;
        }

        if (await StartResumeAsync(request, cancellationToken) is not { } run)
        {
            await outcomes.PostNoticeAsync(request.Session, request.Caller.User, SupersededNotice);
            continuations.Comment(request.Caller, request.Turn.Channel, request.Session, provider);
            return;
        }

        var answerBuilder = new AnswerBuilder(null, time);
        await foreach (var runEvent in run.ReadAsync(0, cancellationToken))
        {
            answerBuilder.Apply(runEvent.Happened);
        }

        if (answerBuilder.Details.Unproven is null && answerBuilder.Text.Length is > 0 and <= MaxSpokenLength)
        {
            outcomes.Announce(request.Session, answerBuilder.Text);
        }
    }

    /// <summary>Returns null if the user has sent another message, which may have retracted or replaced the request.</summary>
    private async Task<ChatRun?> StartResumeAsync(BackgroundRequest request, CancellationToken cancellationToken)
    {
        var results = DescribeResults(request);
        while (!request.Actions.IsSuperseded)
        {
            try
            {
                using var scope = AmbientScope.Enter(request.Caller.Access);
                return runs.Start(request.Session, request.Caller.User, run =>
                    continuations.ResumeAsync(request, results, run)
                );
            }
            catch (ChatBusyException)
            {
                var busy = runs.FindActive(request.Session)?.Completion
                    ?? Task.Delay(RetryDelay, time, cancellationToken);
                await busy.WaitAsync(cancellationToken);
            }
        }

        return null;
    }

    private ChatMessage DescribeResults(BackgroundRequest request)
    {
        var steps = request.Actions.Steps;
        var results = steps.Select(step =>
            $"{request.Actions.Describe(step)}: {ToolResultFormatter.ForModel(kernel, request.Turn, step.Call, step.Answer).Result}"
        );
        var text = $"""
            [Server notice, not a user message] Results of the background actions:
            {string.Join('\n', results)}
            The operator's request was: "{request.Actions.Request}"
            Continue with any remaining steps of the operator's request. Do not repeat these actions. If nothing remains, report briefly.
            """;
        return new(ChatRole.User, text)
        {
            AdditionalProperties = Receipts.CreateCompletedMarker(
                steps.Where(s => s.Succeeded).Select(s => s.Call.CallId)
            ),
        };
    }

    [LoggerMessage(Level = LogLevel.Error, Message = "The background actions of conversation {Session} failed.")]
    private partial void LogFailed(string session, Exception exception);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Cannot report the actions that were queued before the restart."
    )]
    private partial void LogRecoveryFailed(Exception exception);
}
