using Jarvis.Platform.Core;
using Jarvis.Platform.Events;

namespace Jarvis.Integrations.Notifications;

/// <summary>The delivery state of a message on one channel. Undelivered messages continue to be retried.</summary>
public sealed record MessageDeliveryStatus(string Channel, DeliveryState State);

/// <summary>Sends a custom message, only to configured channels.</summary>
internal sealed class MessagePublisher(
    NotificationEventConsumer consumer,
    ChannelStore store,
    NotificationOutbox outbox,
    TimeProvider time
)
{
    private static readonly TimeSpan DeliveryTimeout = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(200);

    /// <summary>Returns the channel names, oldest channel first.</summary>
    public async Task<IReadOnlyList<string>> GetChannelNamesAsync(CancellationToken cancellationToken) =>
        [.. (await store.ReadAsync(cancellationToken)).Select(c => c.Name)];

    /// <summary>Queues a message and waits briefly for the delivery results.</summary>
    /// <param name="title">The message, in one line.</param>
    /// <param name="author">The name of the sender.</param>
    /// <param name="channel">A channel name, or null for all channels.</param>
    /// <param name="cancellationToken">Cancels the wait, not the delivery.</param>
    public async Task<IReadOnlyList<MessageDeliveryStatus>> PublishAsync(
        string title,
        string author,
        string? channel,
        CancellationToken cancellationToken
    )
    {
        var recipients = (await store.ReadAsync(cancellationToken))
            .Where(c => channel is null || c.Name.Equals(channel, StringComparison.OrdinalIgnoreCase))
            .ToList();
        if (recipients.Count == 0)
        {
            return [];
        }

        var notification = new Notification
        {
            Thread = $"message {Guid.NewGuid():N}",
            Kind = NotificationKind.Message,
            Severity = Severity.Info,
            Title = title,
            Text = $"Sent on behalf of {author}.",
            Path = DashboardLinks.Overview,
            At = time.GetUtcNow(),
        };
        await consumer.EnqueueAsync(
            a => recipients.ForEach(c => a.Enqueue(notification, c.Id)),
            null,
            cancellationToken
        );
        var startedAt = time.GetTimestamp();
        while (true)
        {
            var deliveries = await outbox.ListAsync(null, recipients.Count, notification.Thread, cancellationToken);
            if (
                deliveries.All(d =>
                    d.State is not (DeliveryState.Waiting or DeliveryState.Sending)
                    || d.Attempts > 0 && d.State is DeliveryState.Waiting
                )
                || time.GetElapsedTime(startedAt) >= DeliveryTimeout
            )
            {
                return
                [
                    .. deliveries.Reverse().Select(d => new MessageDeliveryStatus(d.Channel ?? "removed", d.State)),
                ];
            }

            await Task.Delay(PollInterval, time, cancellationToken);
        }
    }
}
