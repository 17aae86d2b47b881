namespace Jarvis.Integrations.Notifications;

/// <summary>Decides whether the queued alerts of this process reach a user, in the main instance and in a watcher.</summary>
internal sealed class DeliveryHealth(NotificationOutbox outbox, ChannelStore channels)
{
    /// <summary>Work that is overdue by this much has stalled.</summary>
    public static readonly TimeSpan MaxDelay = TimeSpan.FromMinutes(1);

    public async Task<bool> IsDeliveringAsync(CancellationToken cancellationToken)
    {
        if (await outbox.GetTimeUntilNextAsync(cancellationToken) < -MaxDelay)
        {
            return false;
        }

        // One failing channel is not a fault while another one works.
        return await outbox.GetNewestFailureAsync(cancellationToken) is not { } failedSince
            || (await channels.ReadAsync(cancellationToken)).Any(channel =>
                channel.LastAttempt is { Accepted: true } attempt && attempt.At >= failedSince
            );
    }
}
