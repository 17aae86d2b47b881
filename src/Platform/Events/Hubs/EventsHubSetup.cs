using Jarvis.Platform.Core;

namespace Jarvis.Platform.Events;

internal static class EventsHubSetup
{
    public static void AddEventsHub(this IHostApplicationBuilder builder) =>
        builder.Services.AddWorker<EventBroadcaster>();

    public static void MapEventsHub(this WebApplication app) => app.MapWebSocketHub<EventsHub>("/hubs/events");
}
