using System.Buffers;
using System.Diagnostics;
using System.Net.WebSockets;
using System.Text;

namespace Jarvis.Bench.Harness;

/// <summary>
/// A received hub message: its arrival timestamp, its size including framing, and optionally its content.
/// </summary>
internal sealed record ReceivedMessage(string Target, long At, int Bytes, ReadOnlyMemory<byte> Content);

/// <summary>
/// A browser's connection to <c>/hubs/cluster</c>. Implements the SignalR protocol directly, to keep the client's
/// overhead minimal and to count the bytes on the wire.
/// </summary>
internal sealed class DashboardClient : IAsyncDisposable
{
    private static readonly byte[] Handshake = [.. "{\"protocol\":\"messagepack\",\"version\":1}"u8, 0x1e];
    private static readonly byte[] Ping = [0x02, 0x91, 0x06];
    private static readonly TimeSpan PingInterval = TimeSpan.FromSeconds(10);
    private readonly ClientWebSocket _socket = new();
    private readonly CancellationTokenSource _cancellation = new();
    private readonly SemaphoreSlim _sendLock = new(1);
    private readonly bool _keepContent;
    private readonly Action<ReceivedMessage> _onMessage;
    private Task _running = Task.CompletedTask;

    private DashboardClient(bool keepContent, Action<ReceivedMessage> onMessage) =>
        (_keepContent, _onMessage) = (keepContent, onMessage);

    /// <summary>Completes when the connection ends. Faulted if the connection failed.</summary>
    public Task Completion => _running;

    public static async Task<DashboardClient> OpenAsync(
        ServerProcess server,
        bool keepContent,
        Action<ReceivedMessage> onMessage,
        CancellationToken cancellationToken
    )
    {
        var client = new DashboardClient(keepContent, onMessage);
        client._socket.Options.SetRequestHeader(
            "Cookie",
            server.Cookie ?? throw new InvalidOperationException("Sign in first.")
        );
        client._socket.Options.SetRequestHeader("Origin", server.Address.GetLeftPart(UriPartial.Authority));
        await client._socket.ConnectAsync(new Uri($"ws://{server.Address.Authority}/hubs/cluster"), cancellationToken);
        await client._socket.SendAsync(Handshake, WebSocketMessageType.Binary, true, cancellationToken);
        client._running = Task.WhenAll(
            client.ReadAsync(client._cancellation.Token),
            client.PingAsync(client._cancellation.Token)
        );
        return client;
    }

    /// <summary>Invokes a hub method without arguments and does not wait for its result.</summary>
    public Task SendAsync(string method, CancellationToken cancellationToken)
    {
        byte[] message =
        [
            0x96,
            0x01,
            0x80,
            0xc0,
            (byte)(0xa0 | method.Length),
            .. Encoding.ASCII.GetBytes(method),
            0x90,
            0x90,
        ];
        return WriteAsync([(byte)message.Length, .. message], cancellationToken);
    }

    public async ValueTask DisposeAsync()
    {
        await _cancellation.CancelAsync();
        await _running.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _socket.Dispose();
        _cancellation.Dispose();
        _sendLock.Dispose();
    }

    private async Task PingAsync(CancellationToken cancellationToken)
    {
        using var timer = new PeriodicTimer(PingInterval, TimeProvider.System);
        while (await timer.WaitForNextTickAsync(cancellationToken))
        {
            await WriteAsync(Ping, cancellationToken);
        }
    }

    private async Task WriteAsync(byte[] bytes, CancellationToken cancellationToken)
    {
        await _sendLock.WaitAsync(cancellationToken);
        try
        {
            await _socket.SendAsync(bytes, WebSocketMessageType.Binary, true, cancellationToken);
        }
        finally
        {
            _sendLock.Release();
        }
    }

    private async Task ReadAsync(CancellationToken cancellationToken)
    {
        var received = new ArrayBufferWriter<byte>(64 * 1024);
        var handshakeDone = false;
        while (true)
        {
            var chunk = await _socket.ReceiveAsync(received.GetMemory(16 * 1024), cancellationToken);
            if (chunk.MessageType == WebSocketMessageType.Close)
            {
                throw new WebSocketException(
                    $"The server closed the connection: {_socket.CloseStatus} {_socket.CloseStatusDescription}"
                );
            }

            received.Advance(chunk.Count);
            var timestamp = Stopwatch.GetTimestamp();
            var rest = received.WrittenMemory;
            if (!handshakeDone)
            {
                var end = rest.Span.IndexOf((byte)0x1e);
                if (end < 0)
                {
                    continue;
                }

                if (end > 2)
                {
                    throw new WebSocketException(
                        $"The hub rejected the handshake: {Encoding.UTF8.GetString(rest.Span[..end])}"
                    );
                }

                rest = rest[(end + 1)..];
                handshakeDone = true;
            }

            while (TryReadMessage(ref rest) is { } message)
            {
                Dispatch(message, timestamp);
            }

            // Copying an incomplete message after every read would take seconds for one of several megabytes.
            if (rest.Length < received.WrittenCount)
            {
                var remainder = rest.ToArray();
                received.ResetWrittenCount();
                received.Write(remainder);
            }
        }
    }

    // Each message is prefixed with its length as a varint: seven bits per byte, lowest first.
    private static ReadOnlyMemory<byte>? TryReadMessage(ref ReadOnlyMemory<byte> buffer)
    {
        var length = 0;
        for (var i = 0; i < 5 && i < buffer.Length; i++)
        {
            var b = buffer.Span[i];
            length |= (b & 0x7f) << (7 * i);
            if (b >= 0x80)
            {
                continue;
            }

            if (buffer.Length < i + 1 + length)
            {
                return null;
            }

            var message = buffer.Slice(i + 1, length);
            buffer = buffer[(i + 1 + length)..];
            return message;
        }

        return null;
    }

    private void Dispatch(ReadOnlyMemory<byte> message, long timestamp)
    {
        var bytes = message.Span;
        if (bytes.Length > 1 && bytes[1] == 7)
        {
            throw new WebSocketException("The hub closed the connection.");
        }

        // [1, {}, nil, "Target", …]: an invocation without headers or id, as a server sends it
        if (bytes.Length < 5 || bytes[1] != 1 || bytes[2] != 0x80 || bytes[3] != 0xc0 || (bytes[4] & 0xe0) != 0xa0)
        {
            return;
        }

        var target = string.Intern(Encoding.ASCII.GetString(bytes.Slice(5, bytes[4] & 0x1f)));
        _onMessage(
            new(
                target,
                timestamp,
                message.Length + GetFramingBytes(message.Length),
                _keepContent ? message.ToArray() : default
            )
        );
    }

    private static int GetFramingBytes(int length) =>
        (
            length < 126 ? 2
            : length < 65_536 ? 4
            : 10
        )
        + (
            length < 128 ? 1
            : length < 16_384 ? 2
            : length < 2_097_152 ? 3
            : 4
        );
}
