using Jarvis.Server.Events;
using Jarvis.Server.Notifications;
using Jarvis.Server.Notifications.Routing;
using Jarvis.Server.Platform.Http;

namespace Jarvis.Server.Home;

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
