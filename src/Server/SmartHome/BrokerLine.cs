using System.Net.Sockets;
using System.Security.Cryptography.X509Certificates;
using Jarvis.Safety;
using MQTTnet;
using MQTTnet.Exceptions;
using MQTTnet.Protocol;

namespace Jarvis.Server.SmartHome;

/// <summary>A message of Frigate's; one that was kept by the broker from before says nothing of now.</summary>
internal sealed record BrokerMessage(string Topic, ReadOnlyMemory<byte> Body, bool Kept);

/// <summary>A connection to a broker, subscribed to what Frigate tells there.</summary>
internal sealed class BrokerLine : IAsyncDisposable
{
    private const uint LargestMessage = 1024 * 1024;
    private static readonly string[] Topics = ["events", "tracked_object_update", "available", "stats"];
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(10);
    private readonly IMqttClient _client;
    private readonly TaskCompletionSource _lost = new(TaskCreationOptions.RunContinuationsAsynchronously);

    private BrokerLine(IMqttClient client) => _client = client;

    /// <summary>Completes when the connection has ended.</summary>
    public Task Lost => _lost.Task;

    /// <summary>Hands over messages one after another, by their topics without Frigate's prefix.</summary>
    /// <exception cref="NvrException">The broker cannot be reached, or does not let us in or read.</exception>
    public static async Task<BrokerLine> OpenAsync(
        BrokerPlace place,
        string? password,
        Func<BrokerMessage, Task> hear,
        CancellationToken cancellationToken
    )
    {
        var (host, encrypted) = (place.Address.Authority, place.Address.Scheme is "mqtts");
        var certificate = new PinnedCertificate(place.Fingerprint);
        var options = new MqttClientOptionsBuilder()
            .WithClientId($"jarvis-{Guid.NewGuid():N}"[..20])
            .WithTcpServer(
                place.Address.Host,
                place.Address.Port > 0 ? place.Address.Port
                    : encrypted ? 8883
                    : 1883
            )
            // A connection that is only half there is noticed by its silence.
            .WithKeepAlivePeriod(Patience)
            .WithTimeout(Patience)
            .WithMaximumPacketSize(LargestMessage);
        // An authority of one's own publishes no list of what it has revoked, and without one MQTTnet would believe nobody.
        if (encrypted)
        {
            options.WithTlsOptions(tls =>
                tls.UseTls()
                    .WithRevocationMode(X509RevocationMode.NoCheck)
                    .WithCertificateValidationHandler(shown =>
                        certificate.Accepts(shown.Certificate, shown.SslPolicyErrors)
                    )
            );
        }

        if (place.User is { } user)
        {
            options.WithCredentials(user, password ?? "");
        }

        var client = new MqttClientFactory().CreateMqttClient();
        var line = new BrokerLine(client);
        client.DisconnectedAsync += _ =>
        {
            line._lost.TrySetResult();
            return Task.CompletedTask;
        };
        client.ApplicationMessageReceivedAsync += message =>
        {
            var told = message.ApplicationMessage;
            return told.Topic.Length > place.Topic.Length
                ? hear(new(told.Topic[(place.Topic.Length + 1)..], Whole(told.Payload), told.Retain))
                : Task.CompletedTask;
        };
        // MQTTnet sets its own limit only where it is given no token.
        using var patience = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        patience.CancelAfter(Patience);
        try
        {
            var met = await client.ConnectAsync(options.Build(), patience.Token);
            if (met.ResultCode is not MqttClientConnectResultCode.Success)
            {
                throw new NvrException(
                    $"{host} does not let us in: {PlainText.Shown($"{met.ResultCode} {met.ReasonString}".Trim(), 200)}"
                );
            }

            var wanted = new MqttClientSubscribeOptionsBuilder();
            foreach (var topic in Topics)
            {
                wanted.WithTopicFilter($"{place.Topic}/{topic}", MqttQualityOfServiceLevel.AtMostOnce);
            }

            var given = await client.SubscribeAsync(wanted.Build(), patience.Token);
            if (
                given.Items.FirstOrDefault(i => i.ResultCode > MqttClientSubscribeResultCode.GrantedQoS2) is { } refused
            )
            {
                throw new NvrException(
                    $"{host} does not let us read {refused.TopicFilter.Topic}: {refused.ResultCode}"
                );
            }

            return line;
        }
        catch (Exception e)
            when (e is not NvrException
                && patience.IsCancellationRequested
                && !cancellationToken.IsCancellationRequested
            )
        {
            await line.DisposeAsync();
            throw new NvrException($"{host} did not answer in time.");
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
            await line.DisposeAsync();
            throw new NvrException(
                certificate.Refused is { } shown
                    ? $"Nobody whom this machine trusts vouches for the certificate of {host}. If it is your broker's own, enter its fingerprint: {shown}"
                    : $"{host} cannot be reached: {PlainText.Shown(e.GetBaseException().Message, 200)}"
            );
        }
        catch
        {
            await line.DisposeAsync();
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
        _lost.TrySetResult();
    }

    private static ReadOnlyMemory<byte> Whole(System.Buffers.ReadOnlySequence<byte> body) =>
        body.IsSingleSegment ? body.First : System.Buffers.BuffersExtensions.ToArray(body);
}
