using Jarvis.Platform.Events;

namespace Jarvis.Integrations.Notifications;

/// <summary>Creates the notifications that need stored records besides their event. Every role can see them.</summary>
internal interface IRecordNotifier
{
    /// <summary>Returns null if the event needs none. The <see cref="EventNotifier"/> of its family runs either way.</summary>
    Task<Notification?> CreateAsync(EventRow row, CancellationToken cancellationToken);
}
