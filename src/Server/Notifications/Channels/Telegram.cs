using System.Globalization;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Jarvis.Server.Hosting;

namespace Jarvis.Server.Notifications.Channels;

/// <summary>A bot that only sends: one message a thread, edited as things go on.</summary>
internal sealed partial class Telegram(ChannelHttp http) : Channel
{
    public override string Kind => "telegram";
    public override string Title => "Telegram";
    public override Manner Manner => Manner.Follows;

    public override IReadOnlyList<ChannelField> Fields =>
        [
            new("token", "Bot token") { Secret = true, Hint = "@BotFather gives it when you send him /newbot." },
            new("chat", "Chat")
            {
                Example = "123456789",
                Hint =
                    "Its number, or @name of a channel. Write to the bot first, or it may not write to you; @userinfobot tells your number.",
            },
            new("server", "Bot API server")
            {
                Place = true,
                Optional = true,
                Example = "https://api.telegram.org",
            },
        ];

    public override string? Mistake(ChannelValues values) =>
        !Token().IsMatch(values["token"])
            ? "The token has a number, a colon and 30 characters or more, as @BotFather gave it."
        : !Chat().IsMatch(values["chat"])
            ? "The chat is a number, which for groups begins with a minus, or @ and the name of a channel."
        : OutsideAddress.Mistake(ServerOf(values), secret: true);

    public override async Task<Taken> SendAsync(
        Letter letter,
        ChannelValues values,
        CancellationToken cancellationToken
    )
    {
        // Without a parse mode nothing in the text has a meaning.
        var body = new JsonObject
        {
            ["chat_id"] = values["chat"],
            ["text"] = $"{letter.Notice.Headline}\n{letter.Body}".TrimEnd(),
            ["link_preview_options"] = new JsonObject { ["is_disabled"] = true },
        };
        var before = long.TryParse(letter.Before, CultureInfo.InvariantCulture, out var number) ? number : (long?)null;
        var edit = letter.Edit && before is not null;
        if (edit)
        {
            body["message_id"] = before;
        }
        else if (before is not null)
        {
            body["reply_parameters"] = new JsonObject
            {
                ["message_id"] = before,
                ["allow_sending_without_reply"] = true,
            };
        }

        try
        {
            var (said, json) = await http.SendAsync(
                HttpMethod.Post,
                new(
                    $"{ServerOf(values).TrimEnd('/')}/bot{values["token"]}/{(edit ? "editMessageText" : "sendMessage")}"
                ),
                body,
                [],
                [values["token"]],
                cancellationToken
            );
            return new(said, (json as JsonObject)?["result"]?["message_id"]?.ToString() ?? letter.Before);
        }
        catch (ChannelException e)
            when (edit && e.Message.Contains("message is not modified", StringComparison.Ordinal))
        {
            return new("It says so already.", letter.Before);
        }
        catch (ChannelException e)
            when (edit && e.Message.Contains("message to edit not found", StringComparison.Ordinal))
        {
            return await SendAsync(letter with { Edit = false, Before = null }, values, cancellationToken);
        }
    }

    private static string ServerOf(ChannelValues values) =>
        values["server"] is { Length: > 0 } own ? own : "https://api.telegram.org";

    [GeneratedRegex(@"\A\d{3,20}:[A-Za-z0-9_-]{30,100}\z")]
    private static partial Regex Token();

    [GeneratedRegex(@"\A(?:-?\d{1,20}|@[A-Za-z0-9_]{4,64})\z")]
    private static partial Regex Chat();
}
