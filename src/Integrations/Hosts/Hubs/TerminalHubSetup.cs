using Jarvis.Platform.Core;

namespace Jarvis.Integrations.Hosts;

internal static class TerminalHubSetup
{
    public static void AddTerminalHub(this IHostApplicationBuilder builder) =>
        builder.Services.AddSingleton<TerminalOutputForwarder>();

    public static void MapTerminalHub(this WebApplication app) => app.MapWebSocketHub<TerminalHub>("/hubs/terminal");
}
