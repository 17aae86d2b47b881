using Jarvis.Integrations.Notifications;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;

namespace Jarvis.Integrations.Cameras;

internal sealed class CameraNotifier() : EventNotifier("camera")
{
    public override Notification? Create(EventRow row) =>
        row.Event switch
        {
            { Type: "camera.offline" or "camera.online" } => CreateBasic(
                row,
                row.Event.Target ?? "cameras",
                NotificationKind.Problem,
                DashboardLinks.Cameras
            ) with
            {
                IsResolved = row.Event.Type is "camera.online",
            },
            // A recognized person is not a problem. Recognizing a previously unknown person resolves the warning.
            { Type: "camera.person", Correlation: { } id } => CreateBasic(
                row,
                $"visitor {id}",
                row.Event.Severity >= Severity.Warning ? NotificationKind.Problem : NotificationKind.Visitor,
                DashboardLinks.CameraEvents
            ),
            { Type: "camera.face", Correlation: { } id } => CreateBasic(
                row,
                $"visitor {id}",
                NotificationKind.Problem,
                DashboardLinks.CameraEvents
            ) with
            {
                IsResolved = true,
            },
            _ => null,
        };
}
