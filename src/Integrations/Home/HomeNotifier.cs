using Jarvis.Integrations.Notifications;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;

namespace Jarvis.Integrations.Home;

internal sealed class HomeNotifier() : EventNotifier("home")
{
    public override Notification? Create(EventRow row) =>
        row.Event.Type is "home.offline" or "home.online"
            ? CreateBasic(row, "home", NotificationKind.Problem, DashboardLinks.SmartHome) with
            {
                IsResolved = row.Event.Type is "home.online",
            }
            : CreateIfProblem(row, DashboardLinks.SmartHome);
}
