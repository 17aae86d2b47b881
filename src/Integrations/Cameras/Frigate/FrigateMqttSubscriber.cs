using System.Net.Sockets;
using System.Security.Cryptography.X509Certificates;
using Jarvis.Platform.Core;
using Jarvis.Safety;
using MQTTnet;
using MQTTnet.Exceptions;
using MQTTnet.Protocol;

namespace Jarvis.Integrations.Cameras;

/// <summary>
/// An MQTT message from Frigate. A retained message was published earlier and says nothing about the current state.
/// </summary>
internal sealed record BrokerMessage(string Topic, ReadOnlyMemory<byte> Body, bool IsRetained);

/// <summary>An MQTT connection that is subscribed to Frigate's topics.</summary>
internal sealed class FrigateMqttSubscriber : IAsyncDisposable
{
    private const uint MaxMessageBytes = 1024 * 1024;
    private static readonly string[] Topics = ["events", "tracked_object_update", "available", "stats"];
    private static readonly TimeSpan OperationTimeout = TimeSpan.FromSeconds(10);
    private readonly IMqttClient _client;
    private readonly TaskCompletionSource _disconnected = new(TaskCreationOptions.RunContinuationsAsynchronously);

    private FrigateMqttSubscriber(IMqttClient client) => _client = client;

    /// <summary>Completes when the connection closes.</summary>
    public Task Disconnected => _disconnected.Task;

    /// <summary>
    /// Connects and subscribes. Messages are delivered one at a time, with Frigate's prefix removed from the topic.
    /// </summary>
    /// <exception cref="NvrException">
    /// The broker is unreachable, or rejects the connection or a subscription.
    /// </exception>
    public static async Task<FrigateMqttSubscriber> OpenAsync(
        BrokerSettings settings,
        string? password,
        Func<BrokerMessage, Task> onMessage,
        OutboundTransport transport,
        CancellationToken cancellationToken
    )
    {
        var host = settings.Address.Authority;
        var encrypted = settings.Address.Scheme is "mqtts";
        var certificate = new PinnedCertificate(settings.Fingerprint);
        var defaultPort = encrypted ? 8883 : 1883;
        var options = new MqttClientOptionsBuilder()
            .WithClientId($"jarvis-{Guid.NewGuid():N}"[..20])
            .WithTcpServer(settings.Address.Host, settings.Address.Port > 0 ? settings.Address.Port : defaultPort)
            // Keep-alive pings detect a half-open connection.
            .WithKeepAlivePeriod(transport.GetRealTimeout(OperationTimeout))
            .WithTimeout(transport.GetRealTimeout(OperationTimeout))
            .WithMaximumPacketSize(MaxMessageBytes);
        // A private CA publishes no revocation list, and without one MQTTnet would reject every certificate.
        if (encrypted)
        {
            options.WithTlsOptions(tls =>
                tls.UseTls()
                    .WithRevocationMode(X509RevocationMode.NoCheck)
                    .WithCertificateValidationHandler(presented =>
                        certificate.Accepts(presented.Certificate, presented.SslPolicyErrors)
                    )
            );
        }

        if (settings.User is { } user)
        {
            options.WithCredentials(user, password ?? "");
        }

        var client = new MqttClientFactory().CreateMqttClient();
        var subscriber = new FrigateMqttSubscriber(client);
        client.DisconnectedAsync += _ =>
        {
            subscriber._disconnected.TrySetResult();
            return Task.CompletedTask;
        };
        client.ApplicationMessageReceivedAsync += message =>
        {
            var received = message.ApplicationMessage;
            return received.Topic.Length > settings.Topic.Length
                ? onMessage(
                    new(received.Topic[(settings.Topic.Length + 1)..], ToMemory(received.Payload), received.Retain)
                )
                : Task.CompletedTask;
        };
        using var work = ExternalWork.Begin();
        // MQTTnet applies its own timeout only when it gets no cancellation token.
        using var timeout = transport.StartTimeout(OperationTimeout, cancellationToken);
        try
        {
            var connectResult = await client.ConnectAsync(options.Build(), timeout.Token);
            if (connectResult.ResultCode is not MqttClientConnectResultCode.Success)
            {
                throw new NvrException(
                    $"{host} rejected the connection: {PlainText.Shown($"{connectResult.ResultCode} {connectResult.ReasonString}".Trim(), 200)}"
                );
            }

            var subscribeOptions = new MqttClientSubscribeOptionsBuilder();
            foreach (var topic in Topics)
            {
                subscribeOptions.WithTopicFilter($"{settings.Topic}/{topic}", MqttQualityOfServiceLevel.AtMostOnce);
            }

            var subscribeResult = await client.SubscribeAsync(subscribeOptions.Build(), timeout.Token);
            if (
                subscribeResult.Items.FirstOrDefault(i => i.ResultCode > MqttClientSubscribeResultCode.GrantedQoS2) is
                { } rejected
            )
            {
                throw new NvrException(
                    $"{host} rejected the subscription to {rejected.TopicFilter.Topic}: {rejected.ResultCode}"
                );
            }

            return subscriber;
        }
        catch (Exception e)
            when (e is not NvrException && timeout.IsCancellationRequested && !cancellationToken.IsCancellationRequested
            )
        {
            await subscriber.DisposeAsync();
            throw new NvrException($"{host} did not respond in time.");
        }
        catch (Exception e)
            when (e
                    is MqttCommunicationException
                        or MqttProtocolViolationException
                        or MqttClientNotConnectedException
                        or SocketException
                        or IOException
                        or InvalidOperationException
            )
        {
            await subscriber.DisposeAsync();
            throw new NvrException(
                certificate.RejectedFingerprint is { } presented
                    ? $"The certificate of {host} is not trusted. If it is your broker's certificate, enter its "
                        + $"fingerprint: {presented}"
                    : $"{host} cannot be reached: {PlainText.Shown(e.GetBaseException().Message, 200)}"
            );
        }
        catch
        {
            await subscriber.DisposeAsync();
            throw;
        }
    }

    public async ValueTask DisposeAsync()
    {
        if (_client.IsConnected)
        {
            await _client.TryDisconnectAsync(MqttClientDisconnectOptionsReason.NormalDisconnection, null);
        }

        _client.Dispose();
        _disconnected.TrySetResult();
    }

    private static ReadOnlyMemory<byte> ToMemory(System.Buffers.ReadOnlySequence<byte> body) =>
        body.IsSingleSegment ? body.First : System.Buffers.BuffersExtensions.ToArray(body);
}
