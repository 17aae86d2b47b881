using Jarvis.Server.Events;
using Jarvis.Server.Notifications;
using Jarvis.Server.Notifications.Routing;
using Jarvis.Server.Platform.Http;

namespace Jarvis.Server.Gate;

internal sealed class SafetyNotifier() : EventNotifier("safety")
{
    public override Notification? Create(EventRow row)
    {
        var detailed = row.Event with { Summary = NoticeEventData.GetSummary(row.Event) };
        return CreateIfProblem(row with { Event = detailed }, DashboardLinks.Activity(row.Event.Cluster));
    }
}
