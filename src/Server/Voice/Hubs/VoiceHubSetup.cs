using Jarvis.Platform.Core;

namespace Jarvis.Server.Voice;

internal static class VoiceHubSetup
{
    public static void AddVoiceHub(this IHostApplicationBuilder builder) =>
        builder.Services.AddSingleton<VoiceEventForwarder>();

    public static void MapVoiceHub(this WebApplication app) => app.MapWebSocketHub<VoiceHub>("/hubs/voice");
}
