using Jarvis.Integrations.Notifications;
using Jarvis.Platform.Events;

namespace Jarvis.Assistant.Chat;

internal static class StandingNotifications
{
    /// <summary>Creates the notification of a report or reminder, for the request's owner.</summary>
    public static Notification Create(StandingRequest request, string title, string path, DateTimeOffset now) =>
        new()
        {
            Thread = $"standing request {Guid.NewGuid():N}",
            Kind = NotificationKind.Message,
            Severity = Severity.Info,
            Title = title,
            Path = path,
            Cluster = request.Cluster.Length > 0 ? request.Cluster : null,
            At = now,
            NeedsNoReminder = true,
            Owner = request.UserName,
        };
}
