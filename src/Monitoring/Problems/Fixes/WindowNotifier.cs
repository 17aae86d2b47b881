using Jarvis.Server.Events;
using Jarvis.Server.Notifications;
using Jarvis.Server.Notifications.Routing;
using Jarvis.Server.Platform.Http;

namespace Jarvis.Server.Monitoring.Remediation;

/// <summary>Reports a maintenance window that Jarvis has ended because its target runs again.</summary>
internal sealed class WindowNotifier() : EventNotifier("monitor")
{
    public override Notification? Create(EventRow row) =>
        row.Event.Type is "monitor.window" ? CreateIfProblem(row, DashboardLinks.MonitoringSettings) : null;
}
