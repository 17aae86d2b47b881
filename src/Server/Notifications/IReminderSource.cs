namespace Jarvis.Server.Notifications;

/// <summary>Messages that users have requested for later. <see cref="NotificationScheduler"/> checks them once a minute.</summary>
internal interface IReminderSource
{
    /// <summary>Must return quickly, because the heartbeat shares the timer.</summary>
    Task PublishDueAsync(CancellationToken cancellationToken);
}
