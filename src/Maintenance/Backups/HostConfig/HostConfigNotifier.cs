using Jarvis.Integrations.Notifications;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;

namespace Jarvis.Maintenance.Backups;

/// <summary>Reports a failed daily backup. A user who starts a backup sees its error in the web UI.</summary>
internal sealed class HostConfigNotifier() : EventNotifier("host-config")
{
    public override Notification? Create(EventRow row) =>
        row.Event is { Type: "host-config.failed", Actor: null }
            ? CreateSingle(row, NotificationKind.Problem, DashboardLinks.HostBackups(row.Event.Cluster))
            : null;
}
