using System.Text.Json.Nodes;
using Jarvis.Platform.Core;

namespace Jarvis.Integrations.Notifications;

/// <summary>A Slack incoming webhook.</summary>
internal sealed class SlackChannel(ChannelHttpClient http) : NotificationChannel
{
    public override string Kind => "slack";
    public override string Title => "Slack";
    public override MessageUpdateMode UpdateMode => MessageUpdateMode.Immutable;

    public override IReadOnlyList<ChannelField> Fields =>
        [
            new("url", "Webhook URL")
            {
                Secret = true,
                Example = "https://hooks.slack.com/services/…",
                Hint = "Create a Slack app with incoming webhooks, and add a webhook for one channel.",
            },
        ];

    public override string? Validate(ChannelValues values) =>
        ExternalAddress.GetError(values["url"], sendsSecret: true);

    public override async Task<DeliveryReceipt> SendAsync(
        OutboundMessage message,
        ChannelValues values,
        CancellationToken cancellationToken
    )
    {
        var text = Escape($"{message.Notification.Headline}\n{message.Text}".TrimEnd());
        if (message.Link is { } link)
        {
            text += $"\n<{link}|Open in Jarvis>";
        }

        // With escaping and no markup, the text cannot contain links or mentions.
        var body = new JsonObject
        {
            ["text"] = text,
            ["mrkdwn"] = false,
            ["link_names"] = false,
            ["unfurl_links"] = false,
            ["unfurl_media"] = false,
        };
        var (response, _) = await http.SendAsync(
            HttpMethod.Post,
            new(values["url"]),
            body,
            [],
            [values["url"]],
            cancellationToken
        );
        return new(response);
    }

    private static string Escape(string text) =>
        text.Replace("&", "&amp;", StringComparison.Ordinal)
            .Replace("<", "&lt;", StringComparison.Ordinal)
            .Replace(">", "&gt;", StringComparison.Ordinal);
}
