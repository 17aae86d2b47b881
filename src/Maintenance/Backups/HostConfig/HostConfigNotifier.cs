using Jarvis.Server.Events;
using Jarvis.Server.Notifications;
using Jarvis.Server.Notifications.Routing;
using Jarvis.Server.Platform.Http;

namespace Jarvis.Server.Backups.HostConfig;

/// <summary>Reports a failed daily backup. A user who starts a backup sees its error in the web UI.</summary>
internal sealed class HostConfigNotifier() : EventNotifier("host-config")
{
    public override Notification? Create(EventRow row) =>
        row.Event is { Type: "host-config.failed", Actor: null }
            ? CreateSingle(row, NotificationKind.Problem, DashboardLinks.HostBackups(row.Event.Cluster))
            : null;
}
