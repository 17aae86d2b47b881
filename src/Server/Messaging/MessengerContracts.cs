namespace Jarvis.Server.Messaging;

/// <summary>The settings of the two-way chat. <c>Error</c> is why Jarvis receives no messages.</summary>
public sealed record MessengerSettingsView(
    bool Enabled,
    long? ChannelId,
    bool AllowRedApprovals,
    string? BotName,
    string? Error,
    IReadOnlyList<MessengerChannelView> Channels
);

/// <summary>A notification channel whose bot can be used for the chat.</summary>
public sealed record MessengerChannelView(long Id, string Name);

/// <summary>Turns the two-way chat on or off. The chat service can read all of its messages.</summary>
public sealed record MessengerSettingsRequest
{
    public required bool Enabled { get; init; }

    /// <summary>The notification channel whose bot is used. Required to turn the chat on.</summary>
    public long? ChannelId { get; init; }

    /// <summary>Whether linked operators can approve RED actions in the chat service.</summary>
    public bool AllowRedApprovals { get; init; }
}

/// <summary>The signed-in user's link. <c>BotName</c> is null while the chat is off.</summary>
public sealed record MessengerAccountView(string? BotName, MessengerLinkView? Link);

/// <summary>A linked account.</summary>
/// <param name="User">The Jarvis account.</param>
/// <param name="ChatId">The user's ID in the chat service.</param>
/// <param name="ChatName">The name that the user had in the chat service when linking.</param>
/// <param name="LinkedAt">When the link was requested.</param>
/// <param name="GetsNotifications">Whether a notification channel sends to this chat through the bot.</param>
/// <param name="IsSuspended">Whether the link gives no access, because the account lacks a required second factor or is overdue for a single sign-on.</param>
public sealed record MessengerLinkView(
    string User,
    string ChatId,
    string ChatName,
    DateTimeOffset LinkedAt,
    bool GetsNotifications,
    bool IsSuspended
);

/// <summary>A one-time code. Open <c>Url</c>, or send <c>/start CODE</c> to the bot.</summary>
public sealed record MessengerLinkCode(string Code, Uri Url, DateTimeOffset ExpiresAt);
