using Jarvis.Server.Notifications.Channels;

namespace Jarvis.Server.Notifications.Outbox;

/// <summary>Sends a message that is meant for one user. It bypasses the event log, which other users can read.</summary>
internal sealed class PersonalMessagePublisher(
    NotificationEventConsumer consumer,
    ChannelStore store,
    IRecipientPolicy recipients
)
{
    /// <summary>Queues the message for the channels of its owner, or else for the routes of the shared channels.</summary>
    /// <param name="notification">A message with an <see cref="Notification.Owner"/>.</param>
    /// <param name="conversation">The conversation that already has the message, if any.</param>
    /// <param name="mayUseSharedChannels">Whether the owner may send to channels that belong to no user.</param>
    /// <param name="cancellationToken">Cancels the queuing, not the delivery.</param>
    public async Task PublishAsync(
        Notification notification,
        string? conversation,
        bool mayUseSharedChannels,
        CancellationToken cancellationToken
    )
    {
        List<(long Id, ChannelOwner? Owner)> channels = [];
        foreach (var channel in await store.ReadAsync(cancellationToken))
        {
            channels.Add((channel.Id, await recipients.FindOwnerAsync(channel, cancellationToken)));
        }

        var own = channels.FindAll(channel => channel.Owner?.User == notification.Owner);
        if (own.Count > 0)
        {
            own.RemoveAll(channel => conversation is not null && channel.Owner!.RelayedConversation == conversation);
            await consumer.EnqueueAsync(a => own.ForEach(c => a.Enqueue(notification, c.Id)), null, cancellationToken);
        }
        else if (mayUseSharedChannels)
        {
            var shared = channels.Where(channel => channel.Owner is null).Select(channel => channel.Id).ToHashSet();
            await consumer.EnqueueAsync(a => a.Add(notification), null, shared.Contains, cancellationToken);
        }
    }
}
