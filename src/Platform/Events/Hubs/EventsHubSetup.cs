using Jarvis.Server.Platform.Realtime;
using Jarvis.Server.Platform.Workers;

namespace Jarvis.Server.Events.Hubs;

internal static class EventsHubSetup
{
    public static void AddEventsHub(this IHostApplicationBuilder builder) =>
        builder.Services.AddWorker<EventBroadcaster>();

    public static void MapEventsHub(this WebApplication app) => app.MapWebSocketHub<EventsHub>("/hubs/events");
}
