using Jarvis.Server.Events;
using Jarvis.Server.Notifications;
using Jarvis.Server.Notifications.Routing;
using Jarvis.Server.Platform.Http;

namespace Jarvis.Server.Automation.GuestUpdates;

internal sealed class GuestUpdateNotifier() : EventNotifier("guest-update")
{
    public override Notification? Create(EventRow row) =>
        CreateIfProblem(row, DashboardLinks.GuestUpdates(row.Event.Cluster));
}
