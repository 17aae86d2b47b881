using Jarvis.Integrations.Notifications;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;

namespace Jarvis.Automation.Schedules;

internal sealed class ScheduleNotifier() : EventNotifier("schedule")
{
    public override Notification? Create(EventRow row) =>
        CreateIfProblem(row, DashboardLinks.ScheduleRuns(row.Event.Cluster));
}
