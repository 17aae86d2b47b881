using Jarvis.Integrations.Notifications;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;

namespace Jarvis.Server.Messaging;

/// <summary>Reads and changes the administrator's settings.</summary>
internal sealed class MessengerSettingsService(
    MessengerStore store,
    MessengerConnection connection,
    ChannelStore channels,
    OutputSignal outputSignal,
    EventLog events
)
{
    private readonly EditLock _lock = new();

    public async Task<MessengerSettingsView> GetAsync(CancellationToken cancellationToken)
    {
        var settings = await store.GetSettingsAsync(cancellationToken);
        var lookup = await connection.FindBotAsync(cancellationToken);
        var candidates = (await channels.ReadAsync(cancellationToken)).Where(c =>
            connection.FindMessenger(c) is not null
        );
        return new(
            settings.Enabled,
            settings.ChannelId,
            settings.AllowRedApprovals,
            settings.Enabled ? settings.BotName : null,
            lookup.Value is null ? lookup.Error : connection.PollError,
            [.. candidates.Select(c => new MessengerChannelView(c.Id, c.Name))]
        );
    }

    /// <summary>Whether the change gives the chat service more access than it has.</summary>
    public async Task<bool> GrantsAccessAsync(MessengerSettingsRequest request, CancellationToken cancellationToken)
    {
        if (!request.Enabled)
        {
            return false;
        }

        var settings = await store.GetSettingsAsync(cancellationToken);
        return (await connection.FindBotAsync(cancellationToken)).Value is null
            || request.ChannelId != settings.ChannelId
            || (request.AllowRedApprovals && !settings.AllowRedApprovals);
    }

    /// <summary>Returns the error, or null.</summary>
    public async Task<ApiError?> SaveAsync(
        MessengerSettingsRequest request,
        string actor,
        CancellationToken cancellationToken
    )
    {
        using var editing = await _lock.AcquireAsync(cancellationToken);
        var settings = await store.GetSettingsAsync(cancellationToken);
        if (request.Enabled && await SelectBotAsync(settings, request.ChannelId, cancellationToken) is { } error)
        {
            return error;
        }

        settings.Enabled = request.Enabled;
        settings.AllowRedApprovals = request.Enabled && request.AllowRedApprovals;
        await store.SaveSettingsAsync(settings, cancellationToken);
        await connection.NotifySettingsChangedAsync();
        outputSignal.Set();
        var approvals = settings.AllowRedApprovals ? "with" : "without";
        var summary = settings.Enabled
            ? $"{actor} turned on the chat with the bot {settings.BotName}, {approvals} approval of RED actions"
            : $"{actor} turned off the chat with the bot";
        events.PostUserEvent("messenger.settings", Severity.Warning, actor, summary);
        return null;
    }

    /// <summary>Turns the chat off if its channel was removed.</summary>
    public async Task TurnOffWithoutChannelAsync()
    {
        using var editing = await _lock.AcquireAsync(CancellationToken.None);
        var settings = await store.GetSettingsAsync(CancellationToken.None);
        var existing = await channels.ReadAsync(CancellationToken.None);
        if (settings.ChannelId is not null && existing.All(channel => channel.Id != settings.ChannelId))
        {
            (settings.Enabled, settings.AllowRedApprovals, settings.ChannelId) = (false, false, null);
            await store.SaveSettingsAsync(settings, CancellationToken.None);
            await connection.NotifySettingsChangedAsync();
        }
    }

    private async Task<ApiError?> SelectBotAsync(
        MessengerSettingsEntity settings,
        long? channelId,
        CancellationToken cancellationToken
    )
    {
        var channel = (await channels.ReadAsync(cancellationToken)).FirstOrDefault(c => c.Id == channelId);
        if (channel is null || connection.FindMessenger(channel) is not { } messenger)
        {
            return ApiError.BadRequest(
                "MESSENGER_CHANNEL",
                "Select a Telegram channel. You can add one under Settings → Telegram."
            );
        }

        if (connection.FindValues(channel) is not { } values)
        {
            return ApiError.Unprocessable("MESSENGER_REFUSED", MessengerConnection.DescribeUnreadableToken(channel));
        }

        // An unchanged bot needs no call, so RED approvals can be turned off while the service is unreachable.
        var botKey = messenger.GetBotKey(values);
        if (!settings.Enabled || botKey != settings.BotKey)
        {
            try
            {
                settings.BotName = await messenger.GetBotNameAsync(values, cancellationToken);
            }
            catch (MessengerException e)
            {
                return ApiError.Unprocessable("MESSENGER_REFUSED", e.Message);
            }
        }

        settings.ChannelId = channel.Id;
        settings.BotKey = botKey;
        return null;
    }
}
