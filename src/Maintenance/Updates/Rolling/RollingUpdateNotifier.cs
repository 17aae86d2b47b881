using Jarvis.Integrations.Notifications;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;

namespace Jarvis.Maintenance.Updates;

internal sealed class RollingUpdateNotifier() : EventNotifier("rolling-update")
{
    public override Notification? Create(EventRow row) =>
        CreateIfProblem(row, DashboardLinks.RollingUpdates(row.Event.Cluster));
}
