using Jarvis.Server.Events;
using Jarvis.Server.Notifications;
using Jarvis.Server.Notifications.Routing;
using Jarvis.Server.Platform.Http;

namespace Jarvis.Server.Backups.Drills;

internal sealed class DrillNotifier() : EventNotifier("drill")
{
    public override Notification? Create(EventRow row) =>
        CreateIfProblem(row, DashboardLinks.RestoreDrills(row.Event.Cluster));
}
