using System.Text.Json;
using System.Text.Json.Serialization;
using Jarvis.Platform.Connections;
using Jarvis.Platform.Core;

namespace Jarvis.Server.Messaging;

/// <summary>The settings of the two-way chat. The bot's token is a secret of its notification channel.</summary>
/// <param name="Enabled">Whether the chat is on.</param>
/// <param name="ChannelId">The notification channel that holds the bot's credentials.</param>
/// <param name="AllowRedApprovals">Whether linked operators can approve RED actions.</param>
/// <param name="BotKey">The bot and server that the channel had when the chat was turned on.</param>
/// <param name="BotName">The name of that bot.</param>
internal sealed record MessengerSettings(
    bool Enabled,
    long? ChannelId,
    bool AllowRedApprovals,
    string BotKey,
    string BotName
)
{
    public static readonly MessengerSettings Off = new(false, null, false, "", "");

    public static readonly ConnectionKind<MessengerSettings> Kind = new(
        new("messenger", MessengerSettingsJson.Default.MessengerSettings)
        {
            Default = _ => Off,
            Validate = settings =>
                settings.AllowRedApprovals && !settings.Enabled
                    ? ApiError.BadRequest("MESSENGER_SETTINGS", "Turn on the chat before you allow RED approvals.")
                    : null,
        },
        "Settings → Telegram"
    );
}

[JsonSourceGenerationOptions(JsonSerializerDefaults.Web)]
[JsonSerializable(typeof(MessengerSettings))]
internal sealed partial class MessengerSettingsJson : JsonSerializerContext;
