namespace Jarvis.Integrations.Notifications;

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
        var (own, shared) = await ReadChannelsAsync(notification.Owner, cancellationToken);
        if (own.Count > 0)
        {
            own.RemoveAll(channel => conversation is not null && channel.Owner!.RelayedConversation == conversation);
            await consumer.EnqueueAsync(a => own.ForEach(c => a.Enqueue(notification, c.Id)), null, cancellationToken);
        }
        else if (mayUseSharedChannels)
        {
            bool IsShared(long id) => shared.Exists(channel => channel.Id == id);
            await consumer.EnqueueAsync(a => a.Add(notification), null, IsShared, cancellationToken);
        }
    }

    /// <summary>Returns the names of the channels that <see cref="PublishAsync"/> would send the message to now.</summary>
    public async Task<List<string>> ListChannelNamesAsync(
        Notification notification,
        bool mayUseSharedChannels,
        CancellationToken cancellationToken
    )
    {
        var (own, shared) = await ReadChannelsAsync(notification.Owner, cancellationToken);
        if (own.Count > 0 || !mayUseSharedChannels)
        {
            return own.ConvertAll(channel => channel.Name);
        }

        var settings = await store.ReadSettingsAsync(cancellationToken);
        return NotificationRouter
            .GetPaths(settings, shared.ConvertAll(channel => channel.Id), notification, [], notification.At)
            .Select(path => shared.First(channel => channel.Id == path.Channels[0]).Name)
            .ToList();
    }

    private async Task<(List<OwnedChannel> Own, List<OwnedChannel> Shared)> ReadChannelsAsync(
        string? user,
        CancellationToken cancellationToken
    )
    {
        List<OwnedChannel> channels = [];
        foreach (var channel in await store.ReadAsync(cancellationToken))
        {
            channels.Add(new(channel.Id, channel.Name, await recipients.FindOwnerAsync(channel, cancellationToken)));
        }

        return (channels.FindAll(c => c.Owner?.User == user), channels.FindAll(c => c.Owner is null));
    }

    private sealed record OwnedChannel(long Id, string Name, ChannelOwner? Owner);
}
