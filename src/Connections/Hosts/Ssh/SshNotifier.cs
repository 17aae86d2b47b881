using Jarvis.Server.Events;
using Jarvis.Server.Notifications;
using Jarvis.Server.Notifications.Routing;
using Jarvis.Server.Platform.Http;

namespace Jarvis.Server.Hosts.Ssh;

internal sealed class SshNotifier() : EventNotifier("ssh")
{
    public override Notification? Create(EventRow row) =>
        row.Event.Severity >= Severity.Critical
            ? CreateSingle(row, NotificationKind.Problem, DashboardLinks.SshSettings)
            : null;
}
