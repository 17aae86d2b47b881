using Jarvis.Integrations.Notifications;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;

namespace Jarvis.Integrations.Hosts;

internal sealed class SshNotifier() : EventNotifier("ssh")
{
    public override Notification? Create(EventRow row) =>
        row.Event.Severity >= Severity.Critical
            ? CreateSingle(row, NotificationKind.Problem, DashboardLinks.SshSettings)
            : null;
}
