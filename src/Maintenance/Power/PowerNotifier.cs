using Jarvis.Integrations.Notifications;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;

namespace Jarvis.Maintenance.Power;

/// <summary>Turns the events of <see cref="PowerReporter"/> into messages that are not held back for grouping.</summary>
internal sealed class PowerNotifier() : EventNotifier("power")
{
    public override Notification? Create(EventRow row)
    {
        var isProblem = row.Event.Severity >= Severity.Warning;
        if (!isProblem && row.Event.Type is not PowerReporter.SummaryEvent)
        {
            return null;
        }

        var message = PowerEventData.Read(row.Event) ?? new(row.Event.Summary, "");
        var kind = isProblem ? NotificationKind.Problem : NotificationKind.Message;
        return CreateBasic(row, GetThread(row.Id), kind, DashboardLinks.Power(row.Event.Cluster)) with
        {
            Title = message.Title,
            Text = message.Text,
            Urgent = isProblem,
        };
    }

    public static string GetThread(long eventId) => $"power {eventId}";
}
