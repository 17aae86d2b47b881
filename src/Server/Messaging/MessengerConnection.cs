using Jarvis.Integrations.Notifications;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Server.Messaging;

/// <summary>Finds the bot from the current settings and notification channels, and holds the state of its connection.</summary>
internal sealed class MessengerConnection(
    IEnumerable<IMessenger> messengers,
    Documents<MessengerSettings> store,
    ChannelStore channels,
    TimeProvider time
) : IDisposable
{
    private CancellationTokenSource _settingsChanged = new();

    /// <summary>Why the last poll failed, or null.</summary>
    public string? PollError { get; set; }

    /// <summary>Is canceled by the next change of the settings.</summary>
    public CancellationToken SettingsChanged => _settingsChanged.Token;

    public Task NotifySettingsChangedAsync()
    {
        PollError = null;
        // The old source is not disposed, because the poller may be about to read its token. It has no timer.
        return Interlocked.Exchange(ref _settingsChanged, new()).CancelAsync();
    }

    public IMessenger? FindMessenger(StoredChannel channel) =>
        messengers.FirstOrDefault(m => m.Service == channel.Kind);

    /// <summary>Returns null if the channel's secrets cannot be read.</summary>
    public static ChannelValues? FindValues(StoredChannel channel)
    {
        try
        {
            return channel.GetValues();
        }
        catch (SecretUnavailableException)
        {
            return null;
        }
    }

    /// <summary>Returns the bot, which is null while the chat is off, or the reason why it cannot be used.</summary>
    public async Task<Result<MessengerBot?, string>> FindBotAsync(CancellationToken cancellationToken)
    {
        var settings = await store.GetAsync(cancellationToken);
        if (!settings.Enabled)
        {
            return new(value: null);
        }

        var channel = (await channels.ReadAsync(cancellationToken)).FirstOrDefault(c => c.Id == settings.ChannelId);
        if (channel is null || FindMessenger(channel) is not { } messenger)
        {
            return "The notification channel of the bot was removed. Select another channel.";
        }

        if (FindValues(channel) is not { } values)
        {
            return DescribeUnreadableToken(channel);
        }

        // A channel can be edited without a recent sign-in, and its server's operator can act as any linked user.
        if (messenger.GetBotKey(values) != settings.BotKey)
        {
            return $"The channel {channel.Name} now has another bot or server. Save these settings to use it. Users must then link their accounts again.";
        }

        var notifications = await channels.ReadSettingsAsync(cancellationToken);
        return new MessengerBot(messenger, values, time)
        {
            AllowsRedApprovals = settings.AllowRedApprovals,
            Address = notifications.Address,
            TimeZone = NotificationRouter.GetTimeZone(notifications),
        };
    }

    /// <summary>Returns the chats to which a notification channel sends through this bot.</summary>
    public async Task<IReadOnlyList<string>> ListNotifiedChatsAsync(
        MessengerBot bot,
        CancellationToken cancellationToken
    ) =>
        [
            .. from channel in await channels.ReadAsync(cancellationToken)
            where channel.Kind == bot.Messenger.Service
            let values = FindValues(channel)
            where values is not null && bot.IsUsedBy(channel.Kind, values)
            select bot.Messenger.GetChatId(values),
        ];

    public static string DescribeUnreadableToken(StoredChannel channel) =>
        $"Cannot read the bot token of {channel.Name}. Enter it again in the notification channel.";

    public void Dispose() => _settingsChanged.Dispose();
}
