namespace Jarvis.Server.Messaging;

/// <summary>Input from a user's private chat with the bot. The service has verified that this user is the sender.</summary>
/// <param name="Id">The same each time that the service delivers this update.</param>
/// <param name="ChatId">Identifies both the chat and the user.</param>
internal abstract record MessengerUpdate(string Id, string ChatId);

/// <summary>A message. <c>Text</c> is null for a picture, a voice message or other media.</summary>
internal sealed record IncomingMessage(string Id, string ChatId, string? Text, DateTimeOffset SentAt)
    : MessengerUpdate(Id, ChatId)
{
    /// <summary>The sender's name in the service. The sender chooses it, so it is only for display.</summary>
    public string SenderName { get; init; } = "";

    public bool IsEdited { get; init; }

    /// <summary>Another user or a bot wrote the text.</summary>
    public bool IsForwarded { get; init; }
}

/// <summary>A pressed button. The user's client can send any <c>Data</c>.</summary>
internal sealed record ButtonPress(string Id, string ChatId, string PressId, string MessageId, string Data)
    : MessengerUpdate(Id, ChatId);

/// <summary>The result of one poll. <c>Cursor</c> is null if the service returned no update of any kind.</summary>
internal sealed record UpdateBatch(IReadOnlyList<MessengerUpdate> Updates, string? Cursor);
