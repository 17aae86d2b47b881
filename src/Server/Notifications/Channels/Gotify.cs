using System.Text.Json.Nodes;
using Jarvis.Server.Events;
using Jarvis.Server.Hosting;

namespace Jarvis.Server.Notifications.Channels;

internal sealed class Gotify(ChannelHttp http) : Channel
{
    public override string Kind => "gotify";
    public override string Title => "Gotify";
    public override Manner Manner => Manner.Stays;

    public override IReadOnlyList<ChannelField> Fields =>
        [
            new("url", "Server") { Place = true, Example = "https://gotify.example.com" },
            new("token", "Application token")
            {
                Secret = true,
                Hint = "Of an application that you make under Apps in Gotify.",
            },
        ];

    public override string? Mistake(ChannelValues values) => OutsideAddress.Mistake(values["url"], secret: true);

    public override async Task<Taken> SendAsync(
        Letter letter,
        ChannelValues values,
        CancellationToken cancellationToken
    )
    {
        var extras = new JsonObject { ["client::display"] = new JsonObject { ["contentType"] = "text/plain" } };
        if (letter.Link is { } link)
        {
            extras["client::notification"] = new JsonObject { ["click"] = new JsonObject { ["url"] = $"{link}" } };
        }

        var body = new JsonObject
        {
            ["title"] = letter.Notice.Headline,
            ["message"] = letter.Body is { Length: > 0 } text ? text : letter.Notice.Headline,
            ["extras"] = extras,
            ["priority"] = letter.Notice switch
            {
                { Over: true } => 2,
                { Severity: Severity.Critical } => 9,
                _ => 5,
            },
        };
        var (said, json) = await http.SendAsync(
            HttpMethod.Post,
            new($"{values["url"].TrimEnd('/')}/message"),
            body,
            [new("X-Gotify-Key", values["token"])],
            [values["token"]],
            cancellationToken
        );
        return new(said, (json as JsonObject)?["id"]?.ToString());
    }
}
