using Jarvis.Server.Events;
using Jarvis.Server.Notifications;
using Jarvis.Server.Notifications.Routing;
using Jarvis.Server.Platform.Http;

namespace Jarvis.Server.Automation.Schedules;

internal sealed class ScheduleNotifier() : EventNotifier("schedule")
{
    public override Notification? Create(EventRow row) =>
        CreateIfProblem(row, DashboardLinks.ScheduleRuns(row.Event.Cluster));
}
