using System.Buffers.Text;
using System.Security.Cryptography;
using System.Text.Json.Nodes;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Safety;
using Lib.Net.Http.WebPush;
using Lib.Net.Http.WebPush.Authentication;

namespace Jarvis.Integrations.Notifications;

/// <summary>
/// Web Push to one browser, which shows messages even when no page is open. The push service sees the recipient but not
/// the content.
/// </summary>
internal sealed class BrowserPushChannel(ChannelHttpClient http, PushKeys keys) : NotificationChannel
{
    private const int SecondsPerDay = 86_400;

    /// <summary>Push services need not accept more than 4,096 bytes, of which encryption takes 103 (RFC 8291).</summary>
    private const int MaxPayloadBytes = 3_993;

    public override string Kind => "push";
    public override string Title => "This browser";
    public override MessageUpdateMode UpdateMode => MessageUpdateMode.Replaced;

    public override IReadOnlyList<ChannelField> Fields =>
        [
            new("endpoint", "Endpoint") { Secret = true },
            new("p256dh", "Public key") { Secret = true },
            new("auth", "Secret") { Secret = true },
        ];

    public override string? Validate(ChannelValues values) =>
        Base64Url.IsValid(values["p256dh"], out var keyLength)
        && keyLength == 65
        && Base64Url.IsValid(values["auth"], out var secretLength)
        && secretLength == 16
            ? ExternalAddress.GetError(values["endpoint"], sendsSecret: true)
            : "The browser's push keys are invalid. Add the browser under Settings → Notifications.";

    public override async Task<DeliveryReceipt> SendAsync(
        OutboundMessage message,
        ChannelValues values,
        CancellationToken cancellationToken
    )
    {
        var notification = message.Notification;
        var address = new Uri(values["endpoint"]);
        var (publicKey, privateKey) = keys.Read();
        // Some push services reject a sender without a plausible contact address.
        using var authentication = new VapidAuthentication(publicKey, privateKey)
        {
            Subject = message.Link is { Scheme: "https" } link
                ? link.GetLeftPart(UriPartial.Authority)
                : "mailto:jarvis@home.arpa",
        };
        var subscription = new PushSubscription { Endpoint = values["endpoint"] };
        subscription.SetKey(PushEncryptionKeyName.P256DH, values["p256dh"]);
        subscription.SetKey(PushEncryptionKeyName.Auth, values["auth"]);
        // The JSON is all ASCII, so its length is its size in bytes.
        string Serialize(string text) =>
            new JsonObject
            {
                ["title"] = notification.Headline,
                ["body"] = text,
                ["href"] = notification.Path ?? DashboardLinks.Overview,
                ["tag"] = notification.Thread,
                ["quiet"] = notification.IsResolved || message.IsQuiet,
            }.ToJsonString();
        var body = MessageText.Shorten(LockScreenText.Create(message), text =>
            Serialize(text).Length <= MaxPayloadBytes
        );
        var pushMessage = new PushMessage(Serialize(body))
        {
            TimeToLive = SecondsPerDay,
            Urgency = notification.Severity is Severity.Critical ? PushMessageUrgency.High : PushMessageUrgency.Normal,
            // The topic makes the push service replace an undelivered message of the same thread.
            Topic = Base64Url.EncodeToString(SHA256.HashData(System.Text.Encoding.UTF8.GetBytes(notification.Thread)))[
                ..32
            ],
        };
        try
        {
            await new PushServiceClient(http.Client) { AutoRetryAfter = false }.RequestPushMessageDeliveryAsync(
                subscription,
                pushMessage,
                authentication,
                VapidAuthenticationScheme.Vapid,
                cancellationToken
            );
            return new($"Accepted by {address.Host}");
        }
        catch (PushServiceClientException e)
        {
            var response = PlainText.Shown(new SecretRedactor([values["endpoint"]]).Redact(e.Body ?? ""), 200);
            throw new ChannelException(
                (int)e.StatusCode is 404 or 410
                    ? "This browser's push subscription has ended. Remove the channel, then add it again from that browser."
                    : $"{address.Host} rejected the message: HTTP {(int)e.StatusCode} {response}".TrimEnd(),
                e.Headers?.RetryAfter?.Delta
            );
        }
        catch (HttpRequestException e)
        {
            throw new ChannelException($"Cannot reach {address.Host}: {e.Message}");
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            throw new ChannelException($"The request to {address.Host} timed out.");
        }
    }
}
