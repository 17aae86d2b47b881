using System.Collections.Concurrent;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Safety;

namespace Jarvis.Assistant.Chat;

/// <summary>
/// Posts the outcome of a call to its conversation after the answer has ended: the approval decision, or the result of
/// a long-running action. No model is involved, although one may continue the request afterwards.
/// </summary>
internal sealed partial class ChatOutcomeReporter(
    SafetyKernel kernel,
    EventLog events,
    ConversationStore conversationStore,
    ChatRunRegistry runs,
    ChatTurnRunner turnRunner,
    ChatContinuationService continuations,
    ChatAnnouncer announcer,
    ActionHistoryRecorder actionHistory,
    JobOutcomeReader jobs,
    OutcomeDescriber describer,
    TimeProvider time,
    ILogger<ChatOutcomeReporter> log,
    WorkerSupervisor supervisor
) : EventConsumer(events, supervisor, "chat action outcomes")
{
    /// <summary>The verdict of a call whose approval request the user took back.</summary>
    public const string WithdrawnVerdict = "WITHDRAWN";

    /// <summary>The verdict of a call whose approval request the model took back.</summary>
    public const string ReplacedVerdict = "REPLACED";

    private const int MaxTracked = 1_000;

    [Limit("Characters that a model gets of an action that ends after its answer")]
    private const int MaxResultLength = 6_000;
    private static readonly TimeSpan RetryDelay = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan MaxTrackingTime = TimeSpan.FromHours(24);
    private static readonly TimeSpan StartTimeout = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan UnknownOutcomeTimeout = TimeSpan.FromMinutes(1);

    /// <summary>The audit ids or approval ids of the calls being tracked.</summary>
    private readonly ConcurrentDictionary<string, byte> _tracked = new(StringComparer.Ordinal);

    /// <summary>Background requests that wait for an outcome, by audit id or approval id.</summary>
    private readonly ConcurrentDictionary<string, TaskCompletionSource<ToolAnswer?>> _waiters = new(
        StringComparer.Ordinal
    );

    /// <summary>
    /// Follows a call and completes after its outcome is posted. The result is null if its end could not be seen.
    /// The caller decides whether a model continues.
    /// </summary>
    public Task<ToolAnswer?> WaitForOutcomeAsync(ChatToolLine call, string session, string userName, string channel)
    {
        var waiter = _waiters.GetOrAdd(call.ApprovalId ?? call.AuditId!, static _ =>
            new(TaskCreationOptions.RunContinuationsAsynchronously)
        );
        Track(call, session, userName, channel);
        return waiter.Task;
    }

    public override Task StartAsync(CancellationToken cancellationToken)
    {
        turnRunner.CallPending += Track;
        return base.StartAsync(cancellationToken);
    }

    protected override bool ActsForUsers => true;

    protected override Task HandleAsync(EventRow row, CancellationToken cancellationToken)
    {
        if (row.Event is { Type: "approval.decided", Correlation: { } id })
        {
            OnDecided(id);
        }

        return Task.CompletedTask;
    }

    /// <summary>
    /// Resumes tracking of calls that were running or awaiting approval when the server stopped or the event
    /// subscription failed.
    /// </summary>
    protected override async Task CatchUpAsync(CancellationToken cancellationToken)
    {
        foreach (
            var (session, userName, call) in await conversationStore.GetPendingCallsAsync(
                time.GetUtcNow() - MaxTrackingTime,
                cancellationToken
            )
        )
        {
            Track(call, session, userName, "chat");
        }
    }

    /// <summary>
    /// Tracks a call that is still running or awaiting approval, and posts its outcome to the conversation.
    /// </summary>
    public void Track(ChatToolLine call, string session, string userName, string channel)
    {
        if (call.ApprovalId is { } approval)
        {
            StartTracking($"{approval} until it expires", cancellationToken =>
                WaitForExpiryAsync(approval, cancellationToken)
            );
        }
        else
        {
            StartTracking(call.AuditId!, cancellationToken =>
                ReportResultAsync(call.AuditId!, call, new(session, userName, channel), null, cancellationToken)
            );
        }
    }

    private void OnDecided(string id)
    {
        if (
            kernel.Approvals.Find(id) is { State: not ApprovalState.Requested } approval
            && ChatChannels.HasConversation(approval.Channel)
        )
        {
            StartTracking(id, cancellationToken => ReportDecisionAsync(approval, cancellationToken));
        }
    }

    private void StartTracking(string id, Func<CancellationToken, Task> report)
    {
        if (_tracked.Count >= MaxTracked && !_waiters.ContainsKey(id) || !_tracked.TryAdd(id, 0))
        {
            return;
        }

        _ = Task.Run(async () =>
        {
            try
            {
                using var timeout = new CancellationTokenSource(MaxTrackingTime, time);
                await report(timeout.Token);
            }
            catch (Exception e)
            {
                // Nothing awaits this task, so an exception that is not logged here is lost.
                LogPostFailed(id, e);
            }
            finally
            {
                _tracked.TryRemove(id, out _);
                Release(id, null);
            }
        });
    }

    /// <summary>Returns whether a background request was waiting for this outcome.</summary>
    private bool Release(string id, ToolAnswer? answer) =>
        _waiters.TryRemove(id, out var waiter) && waiter.TrySetResult(answer);

    /// <summary>
    /// Waits for an approval to expire, because expiry raises no event. Also reports a decision that
    /// <see cref="OnDecided"/> missed.
    /// </summary>
    private async Task WaitForExpiryAsync(string id, CancellationToken cancellationToken)
    {
        while (kernel.Approvals.Find(id) is { State: ApprovalState.Requested } open)
        {
            var remaining = open.ExpiresAt - time.GetUtcNow();
            await Task.Delay(remaining > RetryDelay ? remaining : RetryDelay, time, cancellationToken);
        }

        OnDecided(id);
    }

    private async Task ReportDecisionAsync(Approval approval, CancellationToken cancellationToken)
    {
        if (await conversationStore.GetOwnerAsync(approval.Conversation, cancellationToken) is not { } userName)
        {
            return;
        }

        var destination = new Destination(approval.Conversation, userName, approval.Channel);
        var call = new ChatToolLine(
            approval.Id,
            approval.Tool,
            ActionHistoryRecorder.ParseArguments(approval.Plan.Arguments),
            approval.Tier,
            ToolStatus.Refused,
            null,
            false,
            null,
            null,
            approval.Id,
            null
        );
        var description = approval.Plan.Summary.TrimEnd('.');
        // An approved call starts immediately, or the gate refuses it.
        var startedAt = time.GetTimestamp();
        while (
            approval is { State: ApprovalState.Approved, Run: null } && time.GetElapsedTime(startedAt) < StartTimeout
        )
        {
            await Task.Delay(PollInterval, time, cancellationToken);
            approval = kernel.Approvals.Find(approval.Id) ?? approval;
        }

        if (approval.IsWithdrawn)
        {
            var verdict = approval.IsReplaced ? ReplacedVerdict : WithdrawnVerdict;
            await PostOutcomeAsync(
                destination,
                approval.IsReplaced
                    ? $"The assistant withdrew its earlier request: {description}."
                    : $"Withdrawn and not run: {description}.",
                call with
                {
                    Verdict = verdict,
                },
                endsRequest: true,
                answer: CreateRefusal(approval, verdict)
            );
        }
        else if (approval.IsRefusedByGate)
        {
            await PostOutcomeAsync(
                destination,
                $"Approved, but not run: {description}. {approval.Reason}",
                call,
                answer: CreateRefusal(approval, Verdict.NameOf(VerdictCode.DenyState))
            );
        }
        else if (approval.State is ApprovalState.Denied)
        {
            await PostOutcomeAsync(
                destination,
                $"Denied{(approval.DecidedBy is null ? "" : $" by {approval.DecidedBy}")}: "
                    + $"{description}.{(approval.Reason is { Length: > 0 } reason ? $" Reason: {reason}" : "")}",
                call,
                answer: CreateRefusal(approval, Verdict.NameOf(VerdictCode.DenyReplay))
            );
        }
        else if (approval.Run is { } run)
        {
            await ReportResultAsync(run, call, destination, approval, cancellationToken);
        }
        else if (approval is { State: ApprovalState.Expired, DecidedAt: null })
        {
            await PostOutcomeAsync(
                destination,
                $"Not run, because the approval request expired: {description}.",
                call,
                endsRequest: true,
                answer: CreateRefusal(approval, Verdict.NameOf(VerdictCode.DenyExpired))
            );
        }
        else
        {
            await PostOutcomeAsync(
                destination,
                $"Approved by {approval.DecidedBy}, but not run: {description}. "
                    + $"The target has changed or the action is no longer allowed. See the audit log for details.",
                call,
                answer: CreateRefusal(approval, Verdict.NameOf(VerdictCode.DenyState))
            );
        }
    }

    private static ToolAnswer CreateRefusal(Approval approval, string verdict) =>
        new()
        {
            Tool = approval.Tool,
            Status = ToolStatus.Refused,
            Verdict = verdict,
            AuditId = approval.AuditId,
            Tier = approval.Tier,
        };

    private async Task ReportResultAsync(
        string auditId,
        ChatToolLine call,
        Destination destination,
        Approval? approval,
        CancellationToken cancellationToken
    )
    {
        var outcome = await kernel.Invoker.EndOfAsync(auditId, cancellationToken);
        // An unknown outcome is soon reconciled with Proxmox, so keep polling for a while.
        for (
            var lastSeenAt = time.GetTimestamp();
            outcome is ToolOutcome.Running
                || outcome is ToolOutcome.Unknown && time.GetElapsedTime(lastSeenAt) < UnknownOutcomeTimeout;
            lastSeenAt = outcome is ToolOutcome.Running ? time.GetTimestamp() : lastSeenAt
        )
        {
            await Task.Delay(PollInterval, time, cancellationToken);
            outcome = await kernel.Invoker.EndOfAsync(auditId, cancellationToken);
        }

        if (outcome is null)
        {
            return;
        }

        var answer = ToolAnswer.FromOutcome(
            outcome,
            call.Name,
            approval?.Tier ?? kernel.Invoker.Catalogue.Find(call.Name)?.Tier
        );
        call = call with
        {
            Tier = answer.Tier,
            Status = answer.Status,
            Verdict = answer.Verdict,
            IsError = answer.IsError,
            Summary = null,
            AuditId = answer.AuditId,
            Milliseconds = null,
            Verification = answer.Verification?.State,
            Result = answer.Summary?.Result,
        };
        var job = jobs.Find(call, destination.UserName);
        var calls = job?.Steps.Select(step => step.Call) ?? [call];
        await actionHistory.RecordAsync(destination.UserName, [.. calls]);
        var summary = approval is { IsOnlyFileConsent: false } ? approval.Plan.Summary : null;
        var report = job is null ? describer.Describe(call, answer, summary) : describer.Describe(job);
        await PostOutcomeAsync(
            destination,
            $"{(approval is null ? "" : $"Approved by {approval.DecidedBy}. ")}{report.Text}",
            call,
            isUntrusted: report.IsUntrusted,
            spokenText: report.SpokenText,
            answer: answer,
            job: job
        );
    }

    /// <summary>Returns the results of a completed call, or of a job's completed steps, for a model to continue with.</summary>
    private string FormatResults(ToolAnswer answer, JobOutcome? job, Turn turn)
    {
        var results = job?.Steps.Select((step, index) => (Label: $"Result of step {index + 1}", step.Answer))
            ?? [(Label: "Result", Answer: answer)];
        // The gate keeps no output of a step that only waits.
        var completed = results
            .Where(result =>
                result.Answer is { Status: ToolStatus.Completed } and not { Tier: Tier.Green, Text: null, Result: null }
            )
            .ToList();
        return string.Concat(completed.Select(result => $"\n{result.Label}: {Format(result.Answer)}"));

        string Format(ToolAnswer result)
        {
            // The text already has the verification. Only an unconfirmed change needs its instruction for the model.
            var output = result.IsUnconfirmed ? result : result with { Verification = null };
            var maxLength = MaxResultLength / completed.Count;
            return ToolResultFormatter
                .Format(output, kernel.Invoker.Catalogue.Find(result.Tool), turn)
                .Truncate(null, maxLength, maxLength);
        }
    }

    private async Task PostOutcomeAsync(
        Destination destination,
        string text,
        ChatToolLine call,
        bool endsRequest = false,
        bool isUntrusted = false,
        string? spokenText = null,
        ToolAnswer? answer = null,
        JobOutcome? job = null
    )
    {
        await runs.WaitUntilIdleAsync(destination.Session);

        var id = call.ApprovalId ?? call.AuditId!;
        if (await conversationStore.HasOutcomeAsync(destination.Session, id, CancellationToken.None))
        {
            return;
        }

        var turn = new Turn(destination.Channel, destination.Session);
        var notice = isUntrusted ? turn.Wrap("the outcome of a call", text) : text;
        if (answer is { Status: not ToolStatus.Refused } && await HasModelAsync(destination))
        {
            notice += FormatResults(answer, job, turn);
        }

        var receipt = call switch
        {
            _ when job is not null => Receipts.CreateJobMarker(job.Steps.Select(step => step.Call)),
            { Status: ToolStatus.Failed } => Receipts.CreateFailedMarker(call.Name, call.Args),
            not { Status: ToolStatus.Completed, Tier: > Tier.Green } => null,
            { ApprovalId: null } => Receipts.CreateCompletedMarker([call.CallId]),
            _ => Receipts.CreateApprovedMarker(call.Name, call.Args),
        };
        var message = ChatAnnouncer.CreateNotice(notice, receipt);
        if (call.Status is not ToolStatus.Refused && kernel.FileConsents.MayReturnFiles(call.Name, call.Args))
        {
            FileHistoryFilter.Mark(message, mayQuoteFiles: true);
        }

        if (turn.Tainted)
        {
            await conversationStore.MarkTaintedAsync(destination.Session, CancellationToken.None);
        }

        await conversationStore.AddAsync(
            destination.Session,
            [new("outcome", text, null, [call], [message])],
            CancellationToken.None
        );
        runs.NotifyChanged(destination.UserName, new(ChatChangeKind.Added, destination.Session, null));
        if (spokenText is not null)
        {
            announcer.Announce(destination.Session, spokenText);
        }

        // Nothing waits for a call from before a restart.
        var hasExpired = answer?.Verdict == Verdict.NameOf(VerdictCode.DenyExpired);
        if (!Release(id, answer) && (!endsRequest || hasExpired))
        {
            using var timeout = new CancellationTokenSource(MaxTrackingTime, time);
            await continuations.ContinueAfterRestartAsync(
                call,
                destination.Session,
                destination.UserName,
                destination.Channel,
                hasExpired,
                timeout.Token
            );
        }
    }

    /// <summary>Whether a model has answered in the conversation. If not, no one would read a call's whole result.</summary>
    private async Task<bool> HasModelAsync(Destination destination) =>
        await conversationStore.GetHistoryAsync(destination.UserName, destination.Session, CancellationToken.None)
            is { } history
        && history.Lines.Any(line => line.Provider is not (null or RuleBasedChatClient.Name));

    /// <summary>The conversation to which an outcome is posted.</summary>
    private sealed record Destination(string Session, string UserName, string Channel);

    [LoggerMessage(Level = LogLevel.Warning, Message = "Cannot post the outcome of {Call} to its conversation.")]
    private partial void LogPostFailed(string call, Exception e);
}
