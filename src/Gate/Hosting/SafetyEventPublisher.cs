using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Events;
using Jarvis.Safety;

namespace Jarvis.Gate.Hosting;

/// <summary>Publishes the kernel's notices to the event log, which the web UI subscribes to.</summary>
internal sealed partial class SafetyEventPublisher(
    EventLog events,
    ActionRecordReader actions,
    RunTasks runTasks,
    ILogger<SafetyEventPublisher> log
)
{
    public void Publish(Notice notice)
    {
        if (notice.Kind is NoticeKind.Unrecorded)
        {
            LogUnrecorded(notice.Text);
        }

        if (notice.Kind is NoticeKind.StoreLost)
        {
            LogStoreUnavailable(notice.Text);
        }

        if (notice.Kind is NoticeKind.StoreBack)
        {
            LogStoreAvailable();
        }

        if (GetEventType(notice.Kind) is not { } type)
        {
            return;
        }

        if (notice is { Kind: NoticeKind.RunEnded, Id: { } auditId } && TryPublishAction(type, auditId, notice.Run))
        {
            return;
        }

        var (summary, data) = Describe(notice);
        events.TryPost(
            new()
            {
                Type = type,
                Severity = notice.Kind switch
                {
                    NoticeKind.StoreLost => Severity.Critical,
                    NoticeKind.KillSwitch or NoticeKind.BreakGlass or NoticeKind.Unrecorded => Severity.Warning,
                    NoticeKind.RequestLimitReached => Severity.Warning,
                    _ => Severity.Info,
                },
                Source = Source.System,
                Summary = summary,
                Data = data,
                Correlation = notice.Id,
            }
        );
    }

    /// <summary>The event has no cluster or target of its own, which would show it to every user who can see those.</summary>
    private bool TryPublishAction(string type, string auditId, NoticeRun? run)
    {
        var action = actions.Read(auditId);
        if (action is { EndedAt: not null })
        {
            events.TryPost(
                new()
                {
                    Type = type,
                    Severity = Severity.Info,
                    Source = Source.System,
                    Actor = action.User,
                    Summary = action.Describe(showKeyName: false),
                    Data = JsonSerializer.SerializeToElement(action, ActivityJson.Default.ActionRecord),
                    Correlation = auditId,
                }
            );
        }

        // A schedule reports its own runs.
        var hasStopped = run?.State is not RunState.Completed && action?.Status is not ActivityStatus.Cancelled;
        if (action is { IsJob: true } && hasStopped && !action.Actor.StartsWith("schedule:", StringComparison.Ordinal))
        {
            PublishStoppedJob(action);
        }

        if (action is not null && run is { IsContinued: true })
        {
            PublishContinuedRun(action, run);
        }

        runTasks.Remove(auditId);
        return action?.EndedAt is not null;
    }

    private void PublishStoppedJob(ActionRecord job)
    {
        events.TryPost(
            new()
            {
                Type = "job.stopped",
                Severity = Severity.Warning,
                Source = Source.System,
                Actor = job.User,
                Summary = "A job stopped before its end.",
                Data = StoppedJobDescriber.Describe(actions.Kernel, job).ToData(),
                Correlation = job.AuditId,
            }
        );
    }

    private void PublishContinuedRun(ActionRecord action, NoticeRun run)
    {
        var isVerified = run is { State: RunState.Completed, Verification.State: VerificationState.Verified };
        var error = actions.Kernel.Invoker.Find(action.AuditId) switch
        {
            ToolOutcome.Failed failed => failed.Why,
            ToolOutcome.Unknown unknown => unknown.Why,
            _ => null,
        };
        events.TryPost(
            new()
            {
                Type = ContinuedRunNotifier.EndedEvent,
                Severity = isVerified ? Severity.Info : Severity.Warning,
                Source = Source.System,
                Actor = action.User,
                Summary = "Jarvis is running again after the reboot of its node.",
                Data = new NoticeEventData(
                    $"{action.Describe(showKeyName: false)}\n{error ?? run.Verification?.Describe()}"
                ).ToData(),
                Correlation = action.AuditId,
            }
        );
    }

    private static (string Summary, JsonElement? Data) Describe(Notice notice)
    {
        if (notice is { Kind: NoticeKind.ApprovalAsked, Approval: { } approval })
        {
            var request = ApprovalDescriber.Describe(approval, notice.Targets);
            return (
                $"Waiting for approval: {request.Action}",
                JsonSerializer.SerializeToElement(request, GateJson.Default.ApprovalEventData)
            );
        }

        var summary = NoticeDescriber.Describe(notice, forOperators: false);
        var fullSummary = NoticeDescriber.Describe(notice, forOperators: true);
        return (summary, fullSummary == summary ? null : new NoticeEventData(fullSummary).ToData());
    }

    // Progress updates are streamed and are not events.
    private static string? GetEventType(NoticeKind kind) =>
        kind switch
        {
            NoticeKind.ApprovalAsked => "approval.asked",
            NoticeKind.ApprovalDecided => "approval.decided",
            NoticeKind.RunEnded => "run.ended",
            NoticeKind.KillSwitch => "safety.kill-switch",
            NoticeKind.BreakGlass => "safety.break-glass",
            NoticeKind.Unrecorded => "safety.unrecorded",
            NoticeKind.StoreLost => "safety.store-lost",
            NoticeKind.StoreBack => "safety.store-back",
            NoticeKind.RequestLimitReached => "safety.request-limit",
            _ => null,
        };

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Summary}")]
    private partial void LogUnrecorded(string summary);

    [LoggerMessage(
        Level = LogLevel.Critical,
        Message = "Changes are blocked because safety.db is unavailable. {Reason}"
    )]
    private partial void LogStoreUnavailable(string reason);

    [LoggerMessage(Level = LogLevel.Warning, Message = "safety.db is available again")]
    private partial void LogStoreAvailable();
}
