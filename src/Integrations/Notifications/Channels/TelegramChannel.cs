using System.Globalization;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Jarvis.Platform.Core;

namespace Jarvis.Integrations.Notifications;

/// <summary>A Telegram bot. Sends one message per thread and edits it on updates.</summary>
internal sealed partial class TelegramChannel(ChannelHttpClient http, IMessageButtonSource? buttonSource = null)
    : NotificationChannel
{
    public const string KindName = "telegram";

    public override string Kind => KindName;
    public override string Title => "Telegram";
    public override MessageUpdateMode UpdateMode => MessageUpdateMode.Live;

    public override IReadOnlyList<ChannelField> Fields =>
        [
            new("token", "Bot token") { Secret = true, Hint = "Send /newbot to @BotFather to get a token." },
            new("chat", "Chat")
            {
                Example = "123456789",
                Hint =
                    "The chat ID, or the @name of a channel. Message the bot first so that it can write to you. "
                    + "@userinfobot shows your ID.",
            },
            new("server", "Bot API server")
            {
                Place = true,
                Optional = true,
                Example = "https://api.telegram.org",
            },
        ];

    public override string? Validate(ChannelValues values)
    {
        if (!TokenPattern().IsMatch(values["token"]))
        {
            return "The token must be a number, a colon and at least 30 characters, as issued by @BotFather.";
        }

        if (!ChatPattern().IsMatch(values["chat"]))
        {
            return "The chat must be a numeric ID (negative for groups) or the @name of a channel.";
        }

        return ExternalAddress.GetError(GetServerUrl(values), sendsSecret: true);
    }

    public override async Task<DeliveryReceipt> SendAsync(
        OutboundMessage message,
        ChannelValues values,
        CancellationToken cancellationToken
    )
    {
        // Without a parse mode, Telegram treats the text as plain text.
        var body = new JsonObject
        {
            ["chat_id"] = values["chat"],
            ["text"] = $"{message.Notification.Headline}\n{message.Body}".TrimEnd(),
            ["link_preview_options"] = new JsonObject { ["is_disabled"] = true },
        };
        var previousId = long.TryParse(message.PreviousMessageId, CultureInfo.InvariantCulture, out var number)
            ? number
            : (long?)null;
        var edit = message.IsEdit && previousId is not null;
        if (edit)
        {
            body["message_id"] = previousId;
        }
        else if (previousId is not null)
        {
            body["reply_parameters"] = new JsonObject
            {
                ["message_id"] = previousId,
                ["allow_sending_without_reply"] = true,
            };
        }

        var editedId = edit ? message.PreviousMessageId : null;
        var buttons = buttonSource is null
            ? null
            : await buttonSource.CreateAsync(Kind, values, message.Notification, editedId, cancellationToken);
        // An edit without this field removes the buttons.
        if (buttons is not null)
        {
            body["reply_markup"] = CreateKeyboard(buttons);
        }

        try
        {
            var (response, json) = await http.SendAsync(
                HttpMethod.Post,
                new(
                    $"{GetServerUrl(values).TrimEnd('/')}/bot{values["token"]}/{(edit ? "editMessageText" : "sendMessage")}"
                ),
                body,
                [],
                [values["token"]],
                cancellationToken
            );
            var messageId = (json as JsonObject)?["result"]?["message_id"]?.ToString() ?? message.PreviousMessageId;
            if (buttons is not null && messageId is not null)
            {
                await buttonSource!.AttachAsync(buttons, messageId);
            }

            return new(response, messageId);
        }
        catch (ChannelException e)
            when (edit && e.Message.Contains("message is not modified", StringComparison.Ordinal))
        {
            return new("The message is already up to date.", message.PreviousMessageId);
        }
        catch (ChannelException e)
            when (edit && e.Message.Contains("message to edit not found", StringComparison.Ordinal))
        {
            return await SendAsync(
                message with
                {
                    IsEdit = false,
                    PreviousMessageId = null,
                },
                values,
                cancellationToken
            );
        }
    }

    public static string GetServerUrl(ChannelValues values) =>
        values["server"] is { Length: > 0 } server ? server : "https://api.telegram.org";

    private static JsonObject CreateKeyboard(MessageButtons buttons)
    {
        var rows = buttons.Items.Select(button => new JsonArray(
            new JsonObject { ["text"] = button.Label, ["callback_data"] = button.Data }
        ));
        return new() { ["inline_keyboard"] = new JsonArray([.. rows]) };
    }

    [GeneratedRegex(@"\A\d{3,20}:[A-Za-z0-9_-]{30,100}\z")]
    private static partial Regex TokenPattern();

    [GeneratedRegex(@"\A(?:-?\d{1,20}|@[A-Za-z0-9_]{4,64})\z")]
    private static partial Regex ChatPattern();
}
