using Jarvis.Integrations.Notifications;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;

namespace Jarvis.Maintenance.Updates;

internal sealed class GuestUpdateNotifier() : EventNotifier("guest-update")
{
    public override Notification? Create(EventRow row) =>
        CreateIfProblem(row, DashboardLinks.GuestUpdates(row.Event.Cluster));
}
