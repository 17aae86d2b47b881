using System.Text.Json;
using Jarvis.Integrations.Notifications;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;

namespace Jarvis.Gate.Hosting;

internal sealed class ApprovalNotifier() : EventNotifier("approval")
{
    /// <summary>A notification's thread is this prefix and the ID of its request.</summary>
    public const string ThreadPrefix = "approval ";

    public override Notification? Create(EventRow row) =>
        row.Event.Correlation is { } id ? CreateApproval(row, id) : null;

    private static Notification CreateApproval(EventRow row, string id)
    {
        var notification = CreateBasic(
            row,
            ThreadPrefix + id,
            NotificationKind.Approval,
            DashboardLinks.Approval(id)
        ) with
        {
            IsResolved = row.Event.Type is "approval.decided",
            Severity = Severity.Warning,
        };
        if (
            notification.IsResolved
            || row.Event.Data?.Deserialize(NotificationsJson.Default.ApprovalEventData) is not { } request
        )
        {
            return notification;
        }

        return notification with
        {
            Title = request.Action,
            Text = JoinLines([
                request.Guests is null ? "" : $"Guests: {request.Guests}",
                $"Requested by {request.Requester}.",
            ]),
            Cluster = request.Cluster,
            Target = request.Target,
            ExpiresAt = request.ExpiresAt,
        };
    }
}
