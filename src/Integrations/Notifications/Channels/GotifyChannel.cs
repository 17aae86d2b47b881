using System.Text.Json.Nodes;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;

namespace Jarvis.Integrations.Notifications;

internal sealed class GotifyChannel(ChannelHttpClient http) : NotificationChannel
{
    public override string Kind => "gotify";
    public override string Title => "Gotify";
    public override MessageUpdateMode UpdateMode => MessageUpdateMode.Immutable;

    public override IReadOnlyList<ChannelField> Fields =>
        [
            new("url", "Server") { Place = true, Example = "https://gotify.example.com" },
            new("token", "Application token")
            {
                Secret = true,
                Hint = "Create an application under Apps in Gotify, and copy its token.",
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
        var extras = new JsonObject { ["client::display"] = new JsonObject { ["contentType"] = "text/plain" } };
        if (message.Link is { } link)
        {
            extras["client::notification"] = new JsonObject { ["click"] = new JsonObject { ["url"] = $"{link}" } };
        }

        var text = $"{LockScreenText.Create(message)}\n{message.Link}".Trim();
        var body = new JsonObject
        {
            ["title"] = message.Notification.Headline,
            ["message"] = text.Length > 0 ? text : message.Notification.Headline,
            ["extras"] = extras,
            ["priority"] = message.Notification switch
            {
                { IsResolved: true } => 2,
                { Severity: Severity.Critical } => 9,
                _ => 5,
            },
        };
        var (response, json) = await http.SendAsync(
            HttpMethod.Post,
            new($"{values["url"].TrimEnd('/')}/message"),
            body,
            [new("X-Gotify-Key", values["token"])],
            [values["token"]],
            cancellationToken
        );
        return new(response, (json as JsonObject)?["id"]?.ToString());
    }
}
