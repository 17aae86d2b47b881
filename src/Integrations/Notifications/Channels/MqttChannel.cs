using System.Net.Sockets;
using System.Security.Cryptography.X509Certificates;
using Jarvis.Platform.Core;
using Jarvis.Safety;
using MQTTnet;
using MQTTnet.Exceptions;
using MQTTnet.Protocol;

namespace Jarvis.Integrations.Notifications;

/// <summary>Publishes the webhook channel's JSON to an MQTT topic. The broker acknowledges each message.</summary>
internal sealed class MqttChannel : NotificationChannel
{
    private const string TlsScheme = "mqtts";
    private static readonly TimeSpan ResponseTimeout = TimeSpan.FromSeconds(15);

    public override string Kind => "mqtt";
    public override string Title => "MQTT";
    public override MessageUpdateMode UpdateMode => MessageUpdateMode.Stream;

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

    public override string? Validate(ChannelValues values)
    {
        if (NumericHost.GetError(values["url"]) is { } hostError)
        {
            return hostError;
        }

        if (
            !Uri.TryCreate(values["url"], UriKind.Absolute, out var url)
            || url.Scheme is not ("mqtt" or TlsScheme)
            || url.Host.Length == 0
            || url.UserInfo.Length > 0
            || url.PathAndQuery.Trim('/').Length > 0
        )
        {
            return "The broker must be a URL without a path, such as mqtts://broker.example:8883.";
        }

        if (url.Scheme is not TlsScheme && values["password"].Length > 0 && !ExternalAddress.IsPrivateHost(url.Host))
        {
            return "Sending a password over the internet requires encryption. Use mqtts://.";
        }

        if (values["topic"].AsSpan().ContainsAny('+', '#') || values["topic"].StartsWith('$'))
        {
            return "The topic must not contain the wildcards + and # or start with $. Example: jarvis/notifications.";
        }

        return null;
    }

    public override async Task<DeliveryReceipt> SendAsync(
        OutboundMessage message,
        ChannelValues values,
        CancellationToken cancellationToken
    )
    {
        var url = new Uri(values["url"]);
        var encrypted = url.Scheme is TlsScheme;
        var defaultPort = encrypted ? 8883 : 1883;
        var options = new MqttClientOptionsBuilder()
            .WithTcpServer(url.Host, url.IsDefaultPort || url.Port < 0 ? defaultPort : url.Port)
            .WithTimeout(ResponseTimeout);
        // A private CA publishes no revocation list, and MQTTnet would then reject its certificates.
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
            using var work = ExternalWork.Begin();
            using var client = new MqttClientFactory().CreateMqttClient();
            var connectResult = await client.ConnectAsync(options.Build(), cancellationToken);
            if (connectResult.ResultCode is not MqttClientConnectResultCode.Success)
            {
                throw CreateRejection(url, $"{connectResult.ResultCode} {connectResult.ReasonString}");
            }

            var publishResult = await client.PublishStringAsync(
                values["topic"],
                WebhookChannel.CreatePayload(message).ToJsonString(),
                MqttQualityOfServiceLevel.AtLeastOnce,
                retain: false,
                cancellationToken
            );
            await client.TryDisconnectAsync(MqttClientDisconnectOptionsReason.NormalDisconnection, null);
            return publishResult.IsSuccess
                ? new($"{publishResult.ReasonCode} {publishResult.ReasonString}".TrimEnd())
                : throw CreateRejection(url, $"{publishResult.ReasonCode} {publishResult.ReasonString}");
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
                    ? $"Cannot verify the certificate of {url.Authority}. "
                        + $"If it is issued by your own CA, install the CA certificate on the Jarvis server."
                    : $"Cannot reach {url.Authority}: {PlainText.Shown(e.GetBaseException().Message, 200)}"
            );
        }
    }

    private static ChannelException CreateRejection(Uri url, string detail) =>
        new($"{url.Authority} rejected the message: {PlainText.Shown(detail.Trim(), 200)}");
}
