using Jarvis.Safety;
using Jarvis.Server.Events;

namespace Jarvis.Server.Gate;

/// <summary>Publishes the kernel's notices to the event log, which the web UI subscribes to.</summary>
internal sealed partial class SafetyEventPublisher(EventLog events, ILogger<SafetyEventPublisher> log)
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
                Summary = notice.Text,
                Correlation = notice.Id,
            }
        );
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

    [LoggerMessage(Level = LogLevel.Warning, Message = "{What}")]
    private partial void LogUnrecorded(string what);

    [LoggerMessage(
        Level = LogLevel.Critical,
        Message = "Changes are blocked because safety.db is unavailable. {Reason}"
    )]
    private partial void LogStoreUnavailable(string reason);

    [LoggerMessage(Level = LogLevel.Warning, Message = "safety.db is available again")]
    private partial void LogStoreAvailable();
}
