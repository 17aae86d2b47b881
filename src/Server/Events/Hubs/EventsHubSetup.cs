using Jarvis.Server.Platform.Realtime;

namespace Jarvis.Server.Events.Hubs;

internal static class EventsHubSetup
{
    public static void AddEventsHub(this IHostApplicationBuilder builder) =>
        builder
            .Services.AddSingleton<EventBroadcaster>()
            .AddHostedService(s => s.GetRequiredService<EventBroadcaster>());

    public static void MapEventsHub(this WebApplication app) => app.MapWebSocketHub<EventsHub>("/hubs/events");
}
