using Jarvis.Server.Events;
using Jarvis.Server.Notifications;
using Jarvis.Server.Notifications.Routing;
using Jarvis.Server.Platform.Http;

namespace Jarvis.Server.Automation.RollingUpdates;

internal sealed class RollingUpdateNotifier() : EventNotifier("rolling-update")
{
    public override Notification? Create(EventRow row) =>
        CreateIfProblem(row, DashboardLinks.RollingUpdates(row.Event.Cluster));
}
