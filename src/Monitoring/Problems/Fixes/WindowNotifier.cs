using Jarvis.Integrations.Notifications;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;

namespace Jarvis.Monitoring.Problems;

/// <summary>Reports a maintenance window that Jarvis has ended because its target runs again.</summary>
internal sealed class WindowNotifier() : EventNotifier("monitor")
{
    public override Notification? Create(EventRow row) =>
        row.Event.Type is "monitor.window" ? CreateIfProblem(row, DashboardLinks.MonitoringSettings) : null;
}
