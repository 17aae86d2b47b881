using System.Text.Json;
using Jarvis.Safety;
using Jarvis.Server.Clusters.Actions;
using Jarvis.Server.Clusters.Activities;
using Jarvis.Server.Events;
using Jarvis.Server.Gate.Endpoints;

namespace Jarvis.Server.Gate;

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

        if (notice is { Kind: NoticeKind.RunEnded, Id: { } auditId } && TryPublishAction(type, auditId))
        {
            return;
        }

        var request = notice is { Kind: NoticeKind.ApprovalAsked, Approval: { } approval }
            ? ApprovalDescriber.Describe(approval, notice.Targets)
            : null;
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
                Summary = request is null ? GetSummary(notice) : $"Waiting for approval: {request.Action}",
                Data = request is null
                    ? null
                    : JsonSerializer.SerializeToElement(request, GateJson.Default.ApprovalEventData),
                Correlation = notice.Id,
            }
        );
    }

    /// <summary>The event has no cluster or target of its own, which would show it to every user who can see those.</summary>
    private bool TryPublishAction(string type, string auditId)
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

        runTasks.Remove(auditId);
        return action?.EndedAt is not null;
    }

    private static string GetSummary(Notice notice)
    {
        if (notice.Tool is { } tool && notice.Text.Split(tool, 2) is [var before, var after])
        {
            return $"{before}“{ApprovalDescriber.GetTitle(tool)}”{after}";
        }

        if (notice.Approval is not { } decided)
        {
            return notice.Text;
        }

        var decision = decided.State is ApprovalState.Denied ? "denied" : "approved";
        return $"{decided.DecidedBy} {decision} the request “{ApprovalDescriber.GetTitle(decided.Tool)}”.";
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
