namespace Jarvis.Assistant.Chat;

/// <summary>Classifies the safety gate's channels.</summary>
internal static class ChatChannels
{
    /// <summary>Whether the channel is a chat service, which shows plain text on a phone.</summary>
    public static bool IsMessenger(string channel) => channel is "telegram";

    /// <summary>Whether the calls of this channel belong to a stored conversation.</summary>
    public static bool HasConversation(string channel) => channel is "chat" or "voice" || IsMessenger(channel);
}
