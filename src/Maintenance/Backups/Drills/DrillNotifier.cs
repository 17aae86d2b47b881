using Jarvis.Integrations.Notifications;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;

namespace Jarvis.Maintenance.Backups;

/// <summary>A failed restore test is reported by its alert.</summary>
internal sealed class DrillNotifier() : EventNotifier("drill")
{
    public override Notification? Create(EventRow row) =>
        row.Event.Type is "drill.failed" ? null : CreateIfProblem(row, DashboardLinks.RestoreDrills(row.Event.Cluster));
}
