using Jarvis.Integrations.Notifications;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;

namespace Jarvis.Gate.Hosting;

internal sealed class SafetyNotifier() : EventNotifier("safety")
{
    public override Notification? Create(EventRow row)
    {
        var detailed = row.Event with { Summary = NoticeEventData.GetSummary(row.Event) };
        return CreateIfProblem(row with { Event = detailed }, DashboardLinks.Activity(row.Event.Cluster));
    }
}
