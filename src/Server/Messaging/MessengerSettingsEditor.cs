using Jarvis.Integrations.Notifications;
using Jarvis.Platform.Connections;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Safety;
using Microsoft.Data.Sqlite;

namespace Jarvis.Server.Messaging;

/// <summary>A bot, as its chat service has confirmed it.</summary>
internal sealed record BotIdentity(string Key, string Name);

/// <summary>Reads and changes the administrator's settings.</summary>
internal sealed class MessengerSettingsEditor(
    ConnectionStore<MessengerSettings> store,
    MessengerConnection connection,
    ChannelStore channels,
    OutputSignal outputSignal,
    EventLog events
) : ConnectionEditor<MessengerSettingsRequest, MessengerSettings, BotIdentity>(store, events)
{
    public async Task<Versioned<MessengerSettingsView>> GetAsync(CancellationToken cancellationToken)
    {
        var (settings, version) = await Store.Documents.GetVersionedAsync(cancellationToken);
        var lookup = await connection.FindBotAsync(cancellationToken);
        var candidates = (await channels.ReadAsync(cancellationToken)).Where(c =>
            connection.FindMessenger(c) is not null
        );
        var view = new MessengerSettingsView(
            settings.Enabled,
            settings.ChannelId,
            settings.AllowRedApprovals,
            settings.Enabled ? settings.BotName : null,
            lookup.Value is null ? lookup.Error : connection.PollError,
            [.. candidates.Select(c => new MessengerChannelView(c.Id, c.Name))]
        );
        return new(view, version);
    }

    /// <summary>Whether the change gives the chat service more access than it has.</summary>
    public async Task<bool> GrantsAccessAsync(MessengerSettingsRequest request, CancellationToken cancellationToken)
    {
        if (!request.Enabled)
        {
            return false;
        }

        var settings = await Store.Documents.GetAsync(cancellationToken);
        return (await connection.FindBotAsync(cancellationToken)).Value is null
            || request.ChannelId != settings.ChannelId
            || (request.AllowRedApprovals && !settings.AllowRedApprovals);
    }

    /// <summary>Turns the chat off if its channel was removed.</summary>
    public async Task TurnOffWithoutChannelAsync()
    {
        var existing = await channels.ReadAsync(CancellationToken.None);
        await UpdateAllAsync(settings =>
            settings.ChannelId is null || existing.Any(channel => channel.Id == settings.ChannelId)
                ? settings
                : settings with
                {
                    Enabled = false,
                    AllowRedApprovals = false,
                    ChannelId = null,
                }
        );
    }

    protected override Result<MessengerSettings, ApiError> ReadSettings(
        MessengerSettingsRequest request,
        MessengerSettings? previous
    ) =>
        (previous ?? MessengerSettings.Off) with
        {
            Enabled = request.Enabled,
            ChannelId = request.Enabled ? request.ChannelId : previous?.ChannelId,
            AllowRedApprovals = request.Enabled && request.AllowRedApprovals,
        };

    // A merge can leave the chat on although the request says off. That request needs no recent sign-in, so it must not
    // accept another bot.
    protected override bool NeedsTest(Draft draft) => draft.Request.Enabled && draft.Settings.Enabled;

    protected override async Task<Result<BotIdentity, ApiError>> TestAsync(
        Draft draft,
        CancellationToken cancellationToken
    )
    {
        var channel = (await channels.ReadAsync(cancellationToken)).FirstOrDefault(c =>
            c.Id == draft.Settings.ChannelId
        );
        if (channel is null || connection.FindMessenger(channel) is not { } messenger)
        {
            return ApiError.BadRequest(
                "MESSENGER_CHANNEL",
                "Select a Telegram channel. You can add one under Settings → Telegram."
            );
        }

        if (MessengerConnection.FindValues(channel) is not { } values)
        {
            return ApiError.Unprocessable("MESSENGER_REFUSED", MessengerConnection.DescribeUnreadableToken(channel));
        }

        // An unchanged bot needs no call, so RED approvals can be turned off while the service is unreachable.
        var botKey = messenger.GetBotKey(values);
        if (draft.Previous?.Settings is { Enabled: true } previous && previous.BotKey == botKey)
        {
            return new BotIdentity(botKey, previous.BotName);
        }

        try
        {
            return new BotIdentity(botKey, await messenger.GetBotNameAsync(values, cancellationToken));
        }
        catch (MessengerException e)
        {
            return ApiError.Unprocessable("MESSENGER_REFUSED", e.Message);
        }
    }

    protected override MessengerSettings Complete(Draft draft, BotIdentity test) =>
        draft.Settings with
        {
            BotKey = test.Key,
            BotName = test.Name,
        };

    // Turning the chat off invalidates all buttons. Another bot also ends all links.
    protected override void OnWrite(SqliteConnection database, SavedChange change)
    {
        var settings = change.Current?.Settings ?? MessengerSettings.Off;
        var isOtherBot = change.Previous?.Settings.BotKey != settings.BotKey;
        if (isOtherBot)
        {
            MessengerLinkStore.DeleteAll(database);
            HandledUpdateStore.DeleteAll(database);
        }

        if (isOtherBot || !settings.Enabled)
        {
            PromptStore.DeleteAll(database);
        }
    }

    protected override ConnectionEvent Describe(SavedChange change, string actor)
    {
        var settings = change.Current?.Settings ?? MessengerSettings.Off;
        var approvals = settings.AllowRedApprovals ? "with" : "without";
        var summary = settings.Enabled
            ? $"{actor} turned on the chat with the bot {settings.BotName}, {approvals} approval of RED actions"
            : $"{actor} turned off the chat with the bot";
        return new("messenger.settings", summary, Severity.Warning);
    }

    protected override async Task ActivateAsync(SavedChange change)
    {
        await connection.NotifySettingsChangedAsync();
        outputSignal.Set();
    }
}
