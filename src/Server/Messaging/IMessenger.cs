using Jarvis.Integrations.Notifications;

namespace Jarvis.Server.Messaging;

/// <summary>
/// The protocol of one chat service. It has no state: each call gets the values of the notification channel that holds
/// the bot's credentials. Every call throws <see cref="MessengerException"/> if it fails.
/// </summary>
internal interface IMessenger
{
    /// <summary>The kind of the service's notification channels, and its channel in the audit log.</summary>
    string Service { get; }

    string Title { get; }

    int MaxTextLength { get; }

    /// <summary>Identifies the bot and its server. It contains no secret, and stays the same when the token is replaced.</summary>
    string GetBotKey(ChannelValues channel);

    /// <summary>Returns the chat to which the channel sends notifications.</summary>
    string GetChatId(ChannelValues channel);

    /// <summary>Returns a link that opens the bot and sends <c>/start CODE</c>.</summary>
    Uri CreateStartLink(string botName, string code);

    Task<string> GetBotNameAsync(ChannelValues channel, CancellationToken cancellationToken);

    /// <summary>Confirms the updates of the batch that had this cursor, and waits for new ones.</summary>
    Task<UpdateBatch> ReceiveAsync(ChannelValues channel, string? cursor, CancellationToken cancellationToken);

    /// <summary>Sends plain text without link previews, and returns the message's ID.</summary>
    Task<string> SendTextAsync(
        ChannelValues channel,
        string chatId,
        string text,
        IReadOnlyList<MessageButton> buttons,
        CancellationToken cancellationToken
    );

    Task SendImageAsync(
        ChannelValues channel,
        string chatId,
        byte[] png,
        string caption,
        CancellationToken cancellationToken
    );

    Task SetButtonsAsync(
        ChannelValues channel,
        string chatId,
        string messageId,
        IReadOnlyList<MessageButton> buttons,
        CancellationToken cancellationToken
    );

    /// <summary>Ends the progress indicator of a pressed button.</summary>
    Task ConfirmPressAsync(ChannelValues channel, string pressId, CancellationToken cancellationToken);

    Task ShowTypingAsync(ChannelValues channel, string chatId, CancellationToken cancellationToken);
}
