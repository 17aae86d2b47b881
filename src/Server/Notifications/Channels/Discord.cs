using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Jarvis.Server.Hosting;

namespace Jarvis.Server.Notifications.Channels;

/// <summary>A Discord webhook: one message a thread, edited as things go on.</summary>
internal sealed partial class Discord(ChannelHttp http) : Channel
{
    private const int LongestContent = 2_000;
    private const int NoPreviews = 4;

    public override string Kind => "discord";
    public override string Title => "Discord";
    public override Manner Manner => Manner.Follows;

    public override IReadOnlyList<ChannelField> Fields =>
        [
            new("url", "Webhook address")
            {
                Secret = true,
                Example = "https://discord.com/api/webhooks/…",
                Hint = "Made in the channel's settings, under Integrations.",
            },
        ];

    public override string? Mistake(ChannelValues values) =>
        OutsideAddress.Mistake(values["url"], secret: true)
        ?? (values["url"].Contains('?', StringComparison.Ordinal) ? "The address must have no question mark." : null);

    public override async Task<Taken> SendAsync(
        Letter letter,
        ChannelValues values,
        CancellationToken cancellationToken
    )
    {
        var content = $"**{Escaped(letter.Notice.Headline)}**\n{Escaped(letter.Text)}";
        if (content.Length > LongestContent - 200)
        {
            content = $"{content[..(LongestContent - 200)]}…";
        }

        if (letter.Link is { } link)
        {
            content += $"\n<{link}>";
        }

        // Nobody is called by what a guest is named.
        var body = new JsonObject
        {
            ["content"] = content,
            ["allowed_mentions"] = new JsonObject { ["parse"] = new JsonArray() },
            ["flags"] = NoPreviews,
        };
        var edit = letter is { Edit: true, Before: not null };
        try
        {
            var (said, json) = await http.SendAsync(
                edit ? HttpMethod.Patch : HttpMethod.Post,
                new(values["url"] + (edit ? $"/messages/{letter.Before}" : "?wait=true")),
                body,
                [],
                [values["url"]],
                cancellationToken
            );
            return new(said, (json as JsonObject)?["id"]?.ToString() ?? letter.Before);
        }
        catch (ChannelException e) when (edit && e.Message.Contains("Unknown Message", StringComparison.Ordinal))
        {
            // Somebody deleted it there.
            return await SendAsync(letter with { Edit = false, Before = null }, values, cancellationToken);
        }
    }

    private static string Escaped(string text) => Marks().Replace(text, @"\$0");

    [GeneratedRegex(@"[\\*_~`|>#\[\]()<:-]")]
    private static partial Regex Marks();
}
