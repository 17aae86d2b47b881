using Jarvis.Integrations.Notifications;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;

namespace Jarvis.Assistant.Chat;

/// <summary>Sends a reminder to the feed and the channels. It needs no conversation, because its owner can be automation.</summary>
internal sealed class ReminderPublisher(
    StandingRequestStore store,
    PersonalMessagePublisher publisher,
    EventLog events,
    TimeProvider time
)
{
    /// <summary>Also ends the reminder. A server stop in between causes a duplicate, not a loss.</summary>
    public async Task PublishAsync(StandingRequest reminder, CancellationToken cancellationToken)
    {
        var text = $"Reminder: {reminder.Description}";
        await events.AppendAsync(
            new()
            {
                Type = "reminder.due",
                Severity = Severity.Info,
                Source = Source.User,
                Actor = reminder.UserName,
                Summary = text,
            },
            cancellationToken
        );
        await publisher.PublishAsync(
            StandingNotifications.Create(reminder, text, DashboardLinks.Overview, time.GetUtcNow()),
            conversation: null,
            mayUseSharedChannels: true,
            cancellationToken
        );
        await store.RemoveAsync(reminder.Id, CancellationToken.None);
    }
}
