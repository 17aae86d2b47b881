using System.Text.Json;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;

namespace Jarvis.Integrations.Notifications;

internal sealed class DigestNotifier() : EventNotifier("digest")
{
    public override Notification Create(EventRow row)
    {
        var digest = row.Event.Data?.Deserialize(NotificationsJson.Default.DigestView);
        return CreateSingle(row, NotificationKind.Digest, DashboardLinks.Overview) with
        {
            Text = digest?.Text ?? "",
            Simulated = digest?.Simulated is true,
        };
    }
}

/// <summary>Reports damage to the event log. An outage and its end are sent without the log.</summary>
internal sealed class EventLogNotifier() : EventNotifier("events")
{
    public override Notification? Create(EventRow row) =>
        row.Event.Type is "events.recovered" ? null : CreateIfProblem(row, DashboardLinks.Activity(row.Event.Cluster));
}
