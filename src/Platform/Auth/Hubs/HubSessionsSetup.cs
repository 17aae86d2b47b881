using Microsoft.AspNetCore.SignalR;

namespace Jarvis.Platform.Auth;

internal static class HubSessionsSetup
{
    /// <summary>Ties the connections of every hub to the lifetime and the scope of their session.</summary>
    public static void AddHubSessions(this IHostApplicationBuilder builder) =>
        builder
            .Services.AddSingleton<SessionLifetimeHubFilter>()
            .AddSingleton<ScopeHubFilter>()
            .Configure<HubOptions>(o =>
            {
                o.AddFilter<SessionLifetimeHubFilter>();
                o.AddFilter<ScopeHubFilter>();
            });
}
