using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Jarvis.Platform.Core;

namespace Jarvis.Integrations.Notifications;

/// <summary>A Discord webhook. Sends one message per thread and edits it on updates.</summary>
internal sealed partial class DiscordChannel(ChannelHttpClient http) : NotificationChannel
{
    private const int MaxContentLength = 2_000;
    private const int SuppressEmbedsFlag = 4;

    /// <summary>Discord may block requests without a user agent of this form.</summary>
    private static readonly string UserAgent = $"DiscordBot (Jarvis, {ProductVersion.Text})";

    public override string Kind => "discord";
    public override string Title => "Discord";
    public override MessageUpdateMode UpdateMode => MessageUpdateMode.Live;

    public override IReadOnlyList<ChannelField> Fields =>
        [
            new("url", "Webhook URL")
            {
                Secret = true,
                Example = "https://discord.com/api/webhooks/…",
                Hint =
                    "Create it in the Discord channel's settings, under Integrations. "
                    + "For a thread or a forum post, append ?thread_id= and its ID.",
            },
        ];

    public override string? Validate(ChannelValues values) =>
        values["url"].Split('?', 2) is [_, var query] && !ThreadQuery().IsMatch(query)
            ? "The only query allowed in the URL is ?thread_id= followed by a number."
            : ExternalAddress.GetError(values["url"].Split('?')[0], sendsSecret: true);

    public override async Task<DeliveryReceipt> SendAsync(
        OutboundMessage message,
        ChannelValues values,
        CancellationToken cancellationToken
    )
    {
        var link = message.Link is null ? "" : $"\n<{message.Link}>";
        string Format(string text) =>
            $"**{EscapeMarkdown(message.Notification.Headline)}**\n{EscapeMarkdown(text)}{link}";
        var content = Format(MessageText.Shorten(message.Text, text => Format(text).Length <= MaxContentLength));

        // Disable mentions, so that a guest's name cannot ping anyone.
        var body = new JsonObject
        {
            ["content"] = content,
            ["allowed_mentions"] = new JsonObject { ["parse"] = new JsonArray() },
            ["flags"] = SuppressEmbedsFlag,
        };
        var edit = message is { IsEdit: true, PreviousMessageId: not null };
        var webhook = values["url"].Split('?')[0].TrimEnd('/');
        var thread = new Uri(values["url"]).Query;
        var address = edit
            ? $"{webhook}/messages/{message.PreviousMessageId}{thread}"
            : $"{webhook}?wait=true{thread.Replace('?', '&')}";
        try
        {
            var (response, json) = await http.SendAsync(
                edit ? HttpMethod.Patch : HttpMethod.Post,
                new(address),
                body,
                [new("User-Agent", UserAgent)],
                [webhook],
                cancellationToken
            );
            return new(response, (json as JsonObject)?["id"]?.ToString() ?? message.PreviousMessageId);
        }
        catch (ChannelException e) when (edit && e.Message.Contains("Unknown Message", StringComparison.Ordinal))
        {
            // The message was deleted in Discord, so send a new one.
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

    private static string EscapeMarkdown(string text) => MarkdownPattern().Replace(text, @"\$0");

    [GeneratedRegex(@"[\\*_~`|>#\[\]()<:-]")]
    private static partial Regex MarkdownPattern();

    [GeneratedRegex(@"\Athread_id=[0-9]{1,20}\z")]
    private static partial Regex ThreadQuery();
}
