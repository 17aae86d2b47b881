using System.Globalization;
using System.Text.Json;
using Jarvis.Integrations.Notifications;
using Jarvis.Platform.Core;
using Jarvis.Safety;
using Telegram.Bot;
using Telegram.Bot.Exceptions;
using Telegram.Bot.Requests;
using Telegram.Bot.Types;
using Telegram.Bot.Types.Enums;
using Telegram.Bot.Types.ReplyMarkups;

namespace Jarvis.Server.Messaging;

/// <summary>The Telegram Bot API, with long polling.</summary>
/// <remarks>No field or public member has a type of Telegram.Bot, so the library is loaded only when it is used.</remarks>
internal sealed class TelegramMessenger(IHttpClientFactory httpClients) : IMessenger
{
    private const string ClientName = "Telegram";
    private const string PollClientName = "Telegram updates";
    private const int PollSeconds = 30;
    private const int MaxUpdates = 50;
    private const int MaxResponseBytes = 8 * 1024 * 1024;
    private const int MaxErrorLength = 300;
    private static readonly TimeSpan RequestTimeout = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan ConflictDelay = TimeSpan.FromSeconds(30);

    public string Service => TelegramChannel.KindName;

    public string Title => "Telegram";

    public int MaxTextLength => 4_096;

    public string GetBotKey(ChannelValues channel) => $"{GetServer(channel)} {channel["token"].Split(':')[0]}";

    public string GetChatId(ChannelValues channel) => channel["chat"];

    public Uri CreateStartLink(string botName, string code) =>
        new($"https://t.me/{Uri.EscapeDataString(botName)}?start={code}");

    public async Task<string> GetBotNameAsync(ChannelValues channel, CancellationToken cancellationToken) =>
        (await CallAsync(channel, bot => bot.GetMe(cancellationToken))).Username ?? "";

    public async Task<UpdateBatch> ReceiveAsync(
        ChannelValues channel,
        string? cursor,
        CancellationToken cancellationToken
    )
    {
        var request = new RawUpdatesRequest
        {
            Offset = cursor is null ? null : long.Parse(cursor, CultureInfo.InvariantCulture),
        };
        var received = await CallAsync(channel, bot => bot.SendRequest(request, cancellationToken), PollClientName);
        List<MessengerUpdate> updates = [];
        string? nextCursor = null;
        foreach (var json in received)
        {
            // After a week without updates, the next ID is random. So the cursor follows the last ID, not the highest.
            var id = json.GetProperty("update_id").GetInt64();
            nextCursor = Format(id + 1);
            if (Parse(Format(id), json) is { } update)
            {
                updates.Add(update);
            }
        }

        return new(updates, nextCursor);
    }

    public async Task<string> SendTextAsync(
        ChannelValues channel,
        string chatId,
        string text,
        IReadOnlyList<MessageButton> buttons,
        CancellationToken cancellationToken
    )
    {
        // Telegram fetches a link for its preview, with any data that untrusted text has led a model to put into it.
        var request = new SendMessageRequest
        {
            ChatId = ParseChatId(chatId),
            Text = text,
            LinkPreviewOptions = new() { IsDisabled = true },
            ReplyMarkup = CreateKeyboard(buttons),
        };
        return Format((await CallAsync(channel, bot => bot.SendRequest(request, cancellationToken))).Id);
    }

    public async Task SendImageAsync(
        ChannelValues channel,
        string chatId,
        byte[] png,
        string caption,
        CancellationToken cancellationToken
    )
    {
        using var content = new MemoryStream(png);
        var request = new SendPhotoRequest
        {
            ChatId = ParseChatId(chatId),
            Photo = InputFile.FromStream(content, "chart.png"),
            Caption = caption,
        };
        await CallAsync(channel, bot => bot.SendRequest(request, cancellationToken));
    }

    public Task SetButtonsAsync(
        ChannelValues channel,
        string chatId,
        string messageId,
        IReadOnlyList<MessageButton> buttons,
        CancellationToken cancellationToken
    )
    {
        var request = new EditMessageReplyMarkupRequest
        {
            ChatId = ParseChatId(chatId),
            MessageId = int.Parse(messageId, CultureInfo.InvariantCulture),
            ReplyMarkup = CreateKeyboard(buttons),
        };
        return CallAsync(channel, bot => bot.SendRequest(request, cancellationToken));
    }

    public Task ConfirmPressAsync(ChannelValues channel, string pressId, CancellationToken cancellationToken) =>
        CallAsync(channel, bot =>
            bot.SendRequest(new AnswerCallbackQueryRequest { CallbackQueryId = pressId }, cancellationToken)
        );

    public Task ShowTypingAsync(ChannelValues channel, string chatId, CancellationToken cancellationToken)
    {
        var request = new SendChatActionRequest { ChatId = ParseChatId(chatId), Action = ChatAction.Typing };
        return CallAsync(channel, bot => bot.SendRequest(request, cancellationToken));
    }

    /// <summary>Registers the named HTTP clients that this class uses. The bot token is part of every URL.</summary>
    public static void AddHttpClients(IServiceCollection services)
    {
        services
            .AddNamedHttpClient(ClientName, _ => ChannelHttpClient.CreateHandler())
            .LimitResponses(RequestTimeout, MaxResponseBytes);
        services
            .AddNamedHttpClient(PollClientName, _ => ChannelHttpClient.CreateHandler())
            .LimitResponses(RequestTimeout + TimeSpan.FromSeconds(PollSeconds), MaxResponseBytes);
    }

    private async Task<T> CallAsync<T>(
        ChannelValues channel,
        Func<ITelegramBotClient, Task<T>> call,
        string clientName = ClientName
    )
    {
        using var http = httpClients.CreateClient(clientName);
        var (server, token) = (GetServer(channel), channel["token"]);
        try
        {
            var bot = new TelegramBotClient(new TelegramBotClientOptions(token, server) { RetryThreshold = 0 }, http);
            // The library drops the path of the server's address, which a reverse proxy may need.
            bot.OnMakingApiRequest += (_, args, _) =>
            {
                args.HttpRequestMessage!.RequestUri = new($"{server}/bot{token}/{args.Request.MethodName}");
                return ValueTask.CompletedTask;
            };
            return await call(bot);
        }
        catch (ApiRequestException e)
        {
            throw Describe(e, token);
        }
        catch (Exception e) when (e is not OperationCanceledException)
        {
            throw new MessengerException(
                $"Cannot reach Telegram at {new Uri(server).Authority}: {Redact(e.Message, token)}"
            );
        }
    }

    private static MessengerException Describe(ApiRequestException error, string token) =>
        error.ErrorCode switch
        {
            401 => new("Telegram rejected the bot token. Enter the current token in the notification channel."),
            409 when error.Message.Contains("webhook", StringComparison.OrdinalIgnoreCase) => new(
                "Another program has set a webhook for this bot, so Jarvis receives no messages. Create a separate bot for Jarvis."
            )
            {
                RetryAfter = ConflictDelay,
            },
            409 => new(
                "Another program, such as Home Assistant, also reads this bot's messages. Create a separate bot for Jarvis."
            )
            {
                RetryAfter = ConflictDelay,
            },
            429 => new("Telegram is limiting the requests of this bot. Jarvis waits and tries again.")
            {
                RetryAfter = TimeSpan.FromSeconds(Math.Clamp(error.Parameters?.RetryAfter ?? 1, 1, 86_400)),
            },
            var code => new($"Telegram refused the request: {Redact(error.Message, token)}")
            {
                IsPermanent = code is 400 or 403,
            },
        };

    // A proxy may echo the path with an escaped colon, so the secret part is also redacted by itself.
    private static string Redact(string text, string token) =>
        PlainText.Shown(new SecretRedactor([token, token.Split(':')[^1]]).Redact(text), MaxErrorLength);

    /// <summary>Returns null for anything but a message or button press in a user's private chat.</summary>
    private static MessengerUpdate? Parse(string id, JsonElement json)
    {
        Update? update;
        try
        {
            update = json.Deserialize<Update>(JsonBotAPI.Options);
        }
        catch (Exception e) when (e is JsonException or NotSupportedException or InvalidOperationException)
        {
            return null;
        }

        if (update?.CallbackQuery is { Message: { } origin, Data: { } data } press)
        {
            return IsPrivate(origin.Chat, press.From)
                ? new ButtonPress(id, Format(press.From.Id), press.Id, Format(origin.Id), data)
                : null;
        }

        if (
            (update?.Message ?? update?.EditedMessage) is not { From: { } sender } message
            || !IsPrivate(message.Chat, sender)
        )
        {
            return null;
        }

        return new IncomingMessage(
            id,
            Format(sender.Id),
            message.Text,
            new(DateTime.SpecifyKind(message.Date, DateTimeKind.Utc))
        )
        {
            SenderName = sender.Username is { } name ? $"@{name}" : sender.FirstName,
            IsEdited = update!.Message is null,
            IsForwarded = message.ForwardOrigin is not null || message.ViaBot is not null,
        };
    }

    private static bool IsPrivate(Telegram.Bot.Types.Chat? chat, User? sender) =>
        chat?.Type is ChatType.Private && sender is { IsBot: false } && sender.Id == chat.Id;

    private static InlineKeyboardMarkup? CreateKeyboard(IReadOnlyList<MessageButton> buttons) =>
        buttons.Count == 0
            ? null
            : new(buttons.Select(button => new[] { InlineKeyboardButton.WithCallbackData(button.Label, button.Data) }));

    private static string GetServer(ChannelValues channel) => TelegramChannel.GetServerUrl(channel).TrimEnd('/');

    private static long ParseChatId(string chatId) => long.Parse(chatId, CultureInfo.InvariantCulture);

    private static string Format(long id) => id.ToString(CultureInfo.InvariantCulture);

    /// <summary>Anyone can write to a bot. Updates are parsed one by one, so that an unreadable one blocks no other.</summary>
    private sealed class RawUpdatesRequest() : RequestBase<JsonElement[]>("getUpdates")
    {
        public long? Offset { get; init; }

        public int Limit { get; } = MaxUpdates;

        public int Timeout { get; } = PollSeconds;

        public string[] AllowedUpdates { get; } = ["message", "edited_message", "callback_query"];
    }
}
