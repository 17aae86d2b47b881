namespace Jarvis.Integrations.Notifications;

/// <summary>A button below a message. The chat service returns <c>Data</c> when a user presses it.</summary>
internal sealed record MessageButton(string Label, string Data);

/// <summary>The buttons of one message. The ID identifies them on the server.</summary>
internal sealed record MessageButtons(string Id, IReadOnlyList<MessageButton> Items);

/// <summary>Adds buttons to notifications. Its methods do not fail a delivery: the message is sent without buttons.</summary>
internal interface IMessageButtonSource
{
    /// <summary>Returns the buttons for the channel's recipient, or null if the message gets none.</summary>
    /// <param name="kind">The kind of the channel.</param>
    /// <param name="channel">The channel's values.</param>
    /// <param name="notification">The content of the message.</param>
    /// <param name="editedMessageId">The message that is being edited, or null for a new message.</param>
    /// <param name="cancellationToken">Cancels the lookup.</param>
    Task<MessageButtons?> CreateAsync(
        string kind,
        ChannelValues channel,
        Notification notification,
        string? editedMessageId,
        CancellationToken cancellationToken
    );

    /// <summary>Records which message has the buttons, so that they can be removed later.</summary>
    Task AttachAsync(MessageButtons buttons, string messageId);
}
