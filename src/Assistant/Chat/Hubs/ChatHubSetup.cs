using Jarvis.Platform.Core;

namespace Jarvis.Assistant.Chat;

internal static class ChatHubSetup
{
    public static void AddChatHub(this IHostApplicationBuilder builder) =>
        builder.Services.AddSingleton<ChatBroadcaster>();

    public static void MapChatHub(this WebApplication app) => app.MapWebSocketHub<ChatHub>("/hubs/chat");
}
