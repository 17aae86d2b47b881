using Jarvis.Server.Events;
using Jarvis.Server.Notifications;
using Jarvis.Server.Notifications.Routing;
using Jarvis.Server.Platform.Http;

namespace Jarvis.Server.Gate;

internal sealed class SafetyNotifier() : EventNotifier("safety")
{
    public override Notification? Create(EventRow row) =>
        CreateIfProblem(row, DashboardLinks.Activity(row.Event.Cluster));
}
