using Jarvis.Server.Events;

namespace Jarvis.Server.Notifications.Routing;

/// <summary>Creates the notifications that need stored records besides their event. Every role can see them.</summary>
internal interface IRecordNotifier
{
    /// <summary>Returns null to leave the event to the <see cref="EventNotifier"/> of its family.</summary>
    Task<Notification?> CreateAsync(EventRow row, CancellationToken cancellationToken);
}
