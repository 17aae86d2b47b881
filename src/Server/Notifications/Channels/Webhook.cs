using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using Jarvis.Server.Hosting;

namespace Jarvis.Server.Notifications.Channels;

/// <summary>JSON for a program of one's own, signed as standardwebhooks.com has it.</summary>
internal sealed class Webhook(ChannelHttp http, TimeProvider time) : Channel
{
    private const string Prefix = "whsec_";

    public override string Kind => "webhook";
    public override string Title => "Webhook";
    public override Manner Manner => Manner.Follows;

    public override IReadOnlyList<ChannelField> Fields =>
        [
            new("url", "Address") { Secret = true, Example = "https://automation.example/hooks/jarvis" },
            new("key", "Signing key")
            {
                Secret = true,
                Optional = true,
                Hint =
                    "Shared with the other side, which knows by it who sent a message. 16 characters or more, or whsec_… in base64.",
            },
        ];

    public override string? Mistake(ChannelValues values) =>
        OutsideAddress.Mistake(values["url"], secret: false)
        ?? (
            values["key"].Length > 0 && (Key(values["key"]) is not { Length: >= 16 })
                ? "The signing key must be 16 characters or more, or whsec_ and 16 bytes or more in base64."
                : null
        );

    public override async Task<Taken> SendAsync(
        Letter letter,
        ChannelValues values,
        CancellationToken cancellationToken
    )
    {
        var body = Json(letter);
        var (id, at) = (letter.Id, time.GetUtcNow().ToUnixTimeSeconds().ToString(CultureInfo.InvariantCulture));
        List<KeyValuePair<string, string>> headers = [new("webhook-id", id), new("webhook-timestamp", at)];
        if (Key(values["key"]) is { Length: > 0 } key)
        {
            headers.Add(
                new(
                    "webhook-signature",
                    $"v1,{Convert.ToBase64String(HMACSHA256.HashData(key, Encoding.UTF8.GetBytes($"{id}.{at}.{body.ToJsonString()}")))}"
                )
            );
        }

        var (said, _) = await http.SendAsync(
            HttpMethod.Post,
            new(values["url"]),
            body,
            headers,
            [values["url"], values["key"]],
            cancellationToken
        );
        return new(said, id);
    }

    /// <summary>What a program reads of a notice.</summary>
    internal static JsonObject Json(Letter letter) =>
        new()
        {
            ["id"] = letter.Id,
            ["thread"] = letter.Notice.Thread,
            ["kind"] = letter.Notice.Kind.ToString().ToLowerInvariant(),
            ["severity"] = letter.Notice.Severity.ToString().ToLowerInvariant(),
            ["over"] = letter.Notice.Over,
            ["title"] = letter.Notice.Title,
            ["text"] = letter.Notice.Text,
            ["cluster"] = letter.Notice.Cluster,
            ["target"] = letter.Notice.Target,
            ["url"] = letter.Link?.ToString(),
            ["at"] = letter.Notice.At.ToString("O", CultureInfo.InvariantCulture),
        };

    private static byte[]? Key(string text)
    {
        if (!text.StartsWith(Prefix, StringComparison.Ordinal))
        {
            return Encoding.UTF8.GetBytes(text);
        }

        var bytes = new byte[text.Length];
        return Convert.TryFromBase64String(text[Prefix.Length..], bytes, out var length) ? bytes[..length] : null;
    }
}
