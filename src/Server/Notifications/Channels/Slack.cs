using System.Text.Json.Nodes;
using Jarvis.Server.Hosting;

namespace Jarvis.Server.Notifications.Channels;

/// <summary>An incoming webhook of Slack.</summary>
internal sealed class Slack(ChannelHttp http) : Channel
{
    public override string Kind => "slack";
    public override string Title => "Slack";
    public override Manner Manner => Manner.Stays;

    public override IReadOnlyList<ChannelField> Fields =>
        [
            new("url", "Webhook address")
            {
                Secret = true,
                Example = "https://hooks.slack.com/services/…",
                Hint = "Of an app with incoming webhooks, made for one channel.",
            },
        ];

    public override string? Mistake(ChannelValues values) => OutsideAddress.Mistake(values["url"], secret: true);

    public override async Task<Taken> SendAsync(
        Letter letter,
        ChannelValues values,
        CancellationToken cancellationToken
    )
    {
        var text = Escaped($"{letter.Notice.Headline}\n{letter.Text}".TrimEnd());
        if (letter.Link is { } link)
        {
            text += $"\n<{link}|Open in Jarvis>";
        }

        // Escaped and without marks nothing in it is a link or calls somebody.
        var body = new JsonObject
        {
            ["text"] = text,
            ["mrkdwn"] = false,
            ["link_names"] = false,
            ["unfurl_links"] = false,
            ["unfurl_media"] = false,
        };
        var (said, _) = await http.SendAsync(
            HttpMethod.Post,
            new(values["url"]),
            body,
            [],
            [values["url"]],
            cancellationToken
        );
        return new(said);
    }

    private static string Escaped(string text) =>
        text.Replace("&", "&amp;", StringComparison.Ordinal)
            .Replace("<", "&lt;", StringComparison.Ordinal)
            .Replace(">", "&gt;", StringComparison.Ordinal);
}
