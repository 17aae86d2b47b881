namespace Jarvis.Server.Messaging;

/// <summary>Links an account to a private chat with the bot, and that chat to its current conversation.</summary>
internal sealed class MessengerLinkRow
{
    public required string UserName { get; set; }
    public required string ChatId { get; set; }
    public required string ChatName { get; set; }

    /// <summary>When the code was created. A later change of the password ends the link. The Unix epoch once it is unlinked.</summary>
    public required DateTimeOffset LinkedAt { get; set; }
    public string? ConversationId { get; set; }

    /// <summary>The last line of the conversation that needs no more sending.</summary>
    public int RelayedLine { get; set; }

    /// <summary>The number of messages from the chat service that are in the conversation after that line.</summary>
    public int PendingQuestions { get; set; }
}
