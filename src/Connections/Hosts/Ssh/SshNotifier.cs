using Jarvis.Connections.Notifications;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;

namespace Jarvis.Connections.Hosts;

internal sealed class SshNotifier() : EventNotifier("ssh")
{
    public override Notification? Create(EventRow row) =>
        row.Event.Severity >= Severity.Critical
            ? CreateSingle(row, NotificationKind.Problem, DashboardLinks.SshSettings)
            : null;
}
