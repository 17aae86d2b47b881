using System.Net.Sockets;
using System.Security.Cryptography.X509Certificates;
using Jarvis.Safety;
using Jarvis.Server.Hosting;
using MQTTnet;
using MQTTnet.Exceptions;
using MQTTnet.Protocol;

namespace Jarvis.Server.Notifications.Channels;

/// <summary>JSON to a topic of a broker, which confirms each message; the same fields as a webhook has.</summary>
internal sealed class Mqtt : Channel
{
    private const string Encrypted = "mqtts";
    private static readonly TimeSpan ToAnswer = TimeSpan.FromSeconds(15);

    public override string Kind => "mqtt";
    public override string Title => "MQTT";
    public override Manner Manner => Manner.Follows;

    public override IReadOnlyList<ChannelField> Fields =>
        [
            new("url", "Broker")
            {
                Place = true,
                Example = "mqtts://broker.example:8883",
                Hint = "mqtts:// is encrypted, mqtt:// is not.",
            },
            new("topic", "Topic") { Example = "jarvis/notifications" },
            new("user", "User") { Optional = true },
            new("password", "Password") { Secret = true, Optional = true },
        ];

    public override string? Mistake(ChannelValues values) =>
        !Uri.TryCreate(values["url"], UriKind.Absolute, out var url)
        || url.Scheme is not ("mqtt" or Encrypted)
        || url.Host.Length == 0
        || url.UserInfo.Length > 0
        || url.PathAndQuery.Trim('/').Length > 0
            ? "The broker must be an address as mqtts://broker.example:8883, and nothing after it."
        : url.Scheme is not Encrypted && values["password"].Length > 0 && !OutsideAddress.StaysHome(url.Host)
            ? "A password goes over the internet only encrypted; use mqtts://."
        : values["topic"].AsSpan().ContainsAny('+', '#') || values["topic"].StartsWith('$')
            ? "The topic must be one alone, as jarvis/notifications, without + and #."
        : null;

    public override async Task<Taken> SendAsync(
        Letter letter,
        ChannelValues values,
        CancellationToken cancellationToken
    )
    {
        var url = new Uri(values["url"]);
        var encrypted = url.Scheme is Encrypted;
        var options = new MqttClientOptionsBuilder()
            .WithTcpServer(
                url.Host,
                url.IsDefaultPort || url.Port < 0
                    ? encrypted
                        ? 8883
                        : 1883
                    : url.Port
            )
            .WithTimeout(ToAnswer);
        // An authority of one's own publishes no list of what it has revoked, and without one MQTTnet would believe nobody.
        if (encrypted)
        {
            options.WithTlsOptions(tls => tls.UseTls().WithRevocationMode(X509RevocationMode.NoCheck));
        }

        if (values["user"].Length > 0)
        {
            options.WithCredentials(values["user"], values["password"]);
        }

        try
        {
            using var client = new MqttClientFactory().CreateMqttClient();
            var met = await client.ConnectAsync(options.Build(), cancellationToken);
            if (met.ResultCode is not MqttClientConnectResultCode.Success)
            {
                throw Refused(url, $"{met.ResultCode} {met.ReasonString}");
            }

            var taken = await client.PublishStringAsync(
                values["topic"],
                Webhook.Json(letter).ToJsonString(),
                MqttQualityOfServiceLevel.AtLeastOnce,
                retain: false,
                cancellationToken
            );
            await client.TryDisconnectAsync(MqttClientDisconnectOptionsReason.NormalDisconnection, null);
            return taken.IsSuccess
                ? new($"{taken.ReasonCode} {taken.ReasonString}".TrimEnd())
                : throw Refused(url, $"{taken.ReasonCode} {taken.ReasonString}");
        }
        catch (Exception e)
            when (e
                    is MqttCommunicationException
                        or MqttProtocolViolationException
                        or MqttClientNotConnectedException
                        or SocketException
                        or IOException
            )
        {
            throw new ChannelException(
                e.GetBaseException() is System.Security.Authentication.AuthenticationException
                    ? $"The certificate of {url.Authority} does not verify; if it is of your own authority, install that on this machine."
                    : $"{url.Authority} cannot be reached: {PlainText.Shown(e.GetBaseException().Message, 200)}"
            );
        }
    }

    private static ChannelException Refused(Uri url, string words) =>
        new($"{url.Authority} refused it: {PlainText.Shown(words.Trim(), 200)}");
}
