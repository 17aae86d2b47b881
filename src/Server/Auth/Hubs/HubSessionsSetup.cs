using Microsoft.AspNetCore.SignalR;

namespace Jarvis.Server.Auth.Hubs;

internal static class HubSessionsSetup
{
    /// <summary>Closes the connections of every hub when their session ends.</summary>
    public static void AddHubSessions(this IHostApplicationBuilder builder) =>
        builder
            .Services.AddSingleton<SessionLifetimeHubFilter>()
            .Configure<HubOptions>(o => o.AddFilter<SessionLifetimeHubFilter>());
}
