using Jarvis.Integrations.Notifications;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;

namespace Jarvis.Automation.Jobs;

/// <summary>Reports a job that has stopped. The first line of the event's full summary names it, and the rest says why.</summary>
internal sealed class JobNotifier() : EventNotifier("job")
{
    public override Notification? Create(EventRow row)
    {
        var lines = NoticeEventData.GetSummary(row.Event).Split('\n', 2);
        var data = StoppedJobEventData.Read(row.Event);
        return CreateSingle(row, NotificationKind.Problem, DashboardLinks.Job(row.Event.Correlation!)) with
        {
            Title = lines[0],
            Text = lines.ElementAtOrDefault(1) ?? "",
            Cluster = data?.Cluster,
            Target = data?.Target,
            Requester = row.Event.Actor,
        };
    }
}
