using Jarvis.Integrations.Notifications;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;

namespace Jarvis.Gate.Hosting;

/// <summary>Reports how an action ended that has restarted Jarvis. Its user has lost the connection meanwhile.</summary>
internal sealed class ContinuedRunNotifier() : EventNotifier("restart")
{
    public const string EndedEvent = "restart.action-ended";

    public override Notification? Create(EventRow row)
    {
        var kind = row.Event.Severity >= Severity.Warning ? NotificationKind.Problem : NotificationKind.Message;
        var lines = NoticeEventData.GetSummary(row.Event).Split('\n', 2);
        return CreateSingle(row, kind, DashboardLinks.Activity(null)) with
        {
            Title = lines[0],
            Text = lines.ElementAtOrDefault(1) ?? "",
            Requester = row.Event.Actor,
        };
    }
}
