using System.Collections.Frozen;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;

namespace Jarvis.Integrations.Notifications;

/// <summary>Creates notifications from events, with the <see cref="EventNotifier"/> of each event's feature.</summary>
internal static class NotificationFactory
{
    private static readonly FrozenDictionary<string, EventNotifier> Notifiers = ServerTypes
        .CreateAll<EventNotifier>()
        .ToDictionary(notifier => notifier.Family, StringComparer.Ordinal)
        .ToFrozenDictionary(StringComparer.Ordinal);

    private static readonly EventAudience Operators = new(null, IsOperator: true, IsAdmin: false);

    /// <summary>Returns null if the event needs no notification.</summary>
    public static Notification? FromEvent(EventRow row) =>
        Notifiers.GetValueOrDefault(row.Event.Type.Split('.')[0])?.Create(row) is { } notification
            ? notification with
            {
                IsForAdmins = Operators.Filter(row) is null,
                IsForOperators =
                    EventAudience.Everyone.Filter(row) is null || NoticeEventData.Read(row.Event) is not null,
            }
            : null;
}
