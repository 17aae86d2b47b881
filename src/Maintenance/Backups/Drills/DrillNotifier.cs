using Jarvis.Server.Events;
using Jarvis.Server.Notifications;
using Jarvis.Server.Notifications.Routing;
using Jarvis.Server.Platform.Http;

namespace Jarvis.Server.Backups.Drills;

/// <summary>A failed restore test is reported by its alert.</summary>
internal sealed class DrillNotifier() : EventNotifier("drill")
{
    public override Notification? Create(EventRow row) =>
        row.Event.Type is "drill.failed" ? null : CreateIfProblem(row, DashboardLinks.RestoreDrills(row.Event.Cluster));
}
