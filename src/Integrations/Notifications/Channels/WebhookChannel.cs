using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using Jarvis.Platform.Core;

namespace Jarvis.Integrations.Notifications;

/// <summary>Posts JSON to a custom endpoint, signed according to standardwebhooks.com.</summary>
internal sealed class WebhookChannel(ChannelHttpClient http, TimeProvider time) : NotificationChannel
{
    private const string KeyPrefix = "whsec_";

    public override string Kind => "webhook";
    public override string Title => "Webhook";
    public override MessageUpdateMode UpdateMode => MessageUpdateMode.Stream;

    public override IReadOnlyList<ChannelField> Fields =>
        [
            new("url", "Address") { Secret = true, Example = "https://automation.example/hooks/jarvis" },
            new("key", "Signing key")
            {
                Secret = true,
                Optional = true,
                Hint =
                    "The receiver uses this shared key to verify the sender. At least 16 characters, or whsec_… in base64.",
            },
        ];

    public override string? Validate(ChannelValues values) =>
        ExternalAddress.GetError(values["url"], sendsSecret: false)
        ?? (
            values["key"].Length > 0 && (ParseKey(values["key"]) is not { Length: >= 16 })
                ? "The signing key must be at least 16 characters, or whsec_ followed by at least 16 bytes in base64."
                : null
        );

    public override async Task<DeliveryReceipt> SendAsync(
        OutboundMessage message,
        ChannelValues values,
        CancellationToken cancellationToken
    )
    {
        var body = CreatePayload(message);
        var id = message.Id;
        var timestamp = time.GetUtcNow().ToUnixTimeSeconds().ToString(CultureInfo.InvariantCulture);
        List<KeyValuePair<string, string>> headers = [new("webhook-id", id), new("webhook-timestamp", timestamp)];
        if (ParseKey(values["key"]) is { Length: > 0 } key)
        {
            headers.Add(
                new(
                    "webhook-signature",
                    $"v1,{Convert.ToBase64String(HMACSHA256.HashData(key, Encoding.UTF8.GetBytes($"{id}.{timestamp}.{body.ToJsonString()}")))}"
                )
            );
        }

        var (response, _) = await http.SendAsync(
            HttpMethod.Post,
            new(values["url"]),
            body,
            headers,
            [values["url"], values["key"]],
            cancellationToken
        );
        return new(response, id);
    }

    /// <summary>Creates the JSON payload of a notification.</summary>
    internal static JsonObject CreatePayload(OutboundMessage message) =>
        new()
        {
            ["id"] = message.Id,
            ["thread"] = message.Notification.Thread,
            ["kind"] = message.Notification.Kind.ToString().ToLowerInvariant(),
            ["severity"] = message.Notification.Severity.ToString().ToLowerInvariant(),
            ["over"] = message.Notification.IsResolved,
            ["resolved"] =
                message.Notification is { Kind: NotificationKind.Problem, IsResolved: true, IsClosed: false },
            ["simulated"] = message.Notification.Simulated,
            ["title"] = Notification.MarkSimulated(message.Notification.Title, message.Notification.Simulated),
            ["text"] = message.Notification.Details,
            ["cluster"] = message.Notification.Cluster,
            ["target"] = message.Notification.Target,
            ["url"] = message.Link?.ToString(),
            ["at"] = message.Notification.At.ToString("O", CultureInfo.InvariantCulture),
        };

    private static byte[]? ParseKey(string text)
    {
        if (!text.StartsWith(KeyPrefix, StringComparison.Ordinal))
        {
            return Encoding.UTF8.GetBytes(text);
        }

        var bytes = new byte[text.Length];
        return Convert.TryFromBase64String(text[KeyPrefix.Length..], bytes, out var length) ? bytes[..length] : null;
    }
}
