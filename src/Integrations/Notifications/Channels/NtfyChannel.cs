using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;

namespace Jarvis.Integrations.Notifications;

/// <summary>
/// ntfy, at ntfy.sh or self-hosted. With ntfy 2.16 or later, a new message replaces the previous one of its thread.
/// </summary>
internal sealed partial class NtfyChannel(ChannelHttpClient http) : NotificationChannel
{
    /// <summary>ntfy treats a message of this size or more as an attachment, and accepts twice as much JSON.</summary>
    private const int MessageLimitBytes = 4_096;
    private const int MaxSequenceIdLength = 64;

    public override string Kind => "ntfy";
    public override string Title => "ntfy";
    public override MessageUpdateMode UpdateMode => MessageUpdateMode.Replaced;

    public override IReadOnlyList<ChannelField> Fields =>
        [
            new("url", "Server") { Place = true, Example = "https://ntfy.sh" },
            new("topic", "Topic")
            {
                Secret = true,
                Hint = "On a public server, anyone who knows the topic can read it. Choose one that is hard to guess.",
            },
            new("token", "Access token")
            {
                Secret = true,
                Optional = true,
                Example = "tk_…",
            },
        ];

    public override string? Validate(ChannelValues values) =>
        ExternalAddress.GetError(values["url"], sendsSecret: true)
        ?? (
            TopicPattern().IsMatch(values["topic"])
                ? null
                : "The topic must be up to 64 letters, digits, hyphens and underscores, without the server's address."
        );

    public override async Task<DeliveryReceipt> SendAsync(
        OutboundMessage message,
        ChannelValues values,
        CancellationToken cancellationToken
    )
    {
        var notification = message.Notification;
        var body = new JsonObject
        {
            ["topic"] = values["topic"],
            ["title"] = notification.Headline,
            ["priority"] = notification switch
            {
                { IsResolved: true } => 2,
                _ when message.IsQuiet => 2,
                { Severity: Severity.Critical } => 5,
                { Kind: NotificationKind.Digest } => 2,
                _ => 3,
            },
            ["sequence_id"] = GetSequenceId(notification.Thread),
        };
        if (message.Link is { } link)
        {
            body["click"] = $"{link}";
        }

        bool Fits(string text)
        {
            var fullText = SetMessage(text);
            return Encoding.UTF8.GetByteCount(fullText) < MessageLimitBytes
                && body.ToJsonString().Length < 2 * MessageLimitBytes;
        }

        string SetMessage(string text)
        {
            var fullText = $"{text}\n{message.Link}".Trim();
            body["message"] = fullText.Length > 0 ? fullText : notification.Headline;
            return fullText;
        }

        SetMessage(MessageText.Shorten(LockScreenText.Create(message), Fits));
        var (response, json) = await http.SendAsync(
            HttpMethod.Post,
            new(values["url"]),
            body,
            values["token"] is { Length: > 0 } token ? [new("Authorization", $"Bearer {token}")] : [],
            [values["topic"], values["token"]],
            cancellationToken
        );
        return new(response, (json as JsonObject)?["id"]?.ToString());
    }

    private static string GetSequenceId(string thread) =>
        InvalidIdCharacters().Replace(thread, "-") is { Length: <= MaxSequenceIdLength } id
            ? id
            : Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(thread)));

    [GeneratedRegex(@"\A[-_A-Za-z0-9]{1,64}\z")]
    private static partial Regex TopicPattern();

    [GeneratedRegex("[^-_A-Za-z0-9]+")]
    private static partial Regex InvalidIdCharacters();
}
