using System.Buffers;
using System.Net.WebSockets;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Integrations.Home;

/// <summary>
/// An authenticated session on the Home Assistant WebSocket API. Pings detect a half-open connection.
/// </summary>
internal sealed class HomeAssistantSocket : IDisposable
{
    private const int MaxMessageBytes = 64 * 1024 * 1024;
    private const int MaxRetainedBufferBytes = 1024 * 1024;
    private static readonly TimeSpan PingInterval = TimeSpan.FromSeconds(15);
    private readonly ClientWebSocket _socket = new();
    private readonly Queue<JsonElement> _pending = new();
    private ArrayBufferWriter<byte> _buffer = new();
    private long _lastCommandId;

    private HomeAssistantSocket()
    {
        _socket.Options.KeepAliveInterval = PingInterval;
        _socket.Options.KeepAliveTimeout = PingInterval;
    }

    /// <exception cref="HomeException">The token was rejected, or the server is not Home Assistant.</exception>
    /// <exception cref="WebSocketException">The server is unreachable.</exception>
    public static async Task<HomeAssistantSocket> OpenAsync(
        HomeAccess access,
        OutboundTransport transport,
        CancellationToken cancellationToken
    )
    {
        var session = new HomeAssistantSocket();
        try
        {
            var address = new UriBuilder(access.Address)
            {
                Scheme = access.Address.Scheme is "https" ? "wss" : "ws",
                Path = "/api/websocket",
            };
            // The open socket outlives its handler.
            using var http = new HttpMessageInvoker(
                transport.Configure(new() { UseProxy = false, UseCookies = false })
            );
            await session._socket.ConnectAsync(address.Uri, http, cancellationToken);
            if (GetMessageType(await session.ReadAsync(cancellationToken)) is not "auth_required")
            {
                throw new HomeException($"The server at {access.Address.Authority} is not Home Assistant.");
            }

            await session.SendAsync(
                new JsonObject { ["type"] = "auth", ["access_token"] = access.Token },
                cancellationToken
            );
            return GetMessageType(await session.ReadAsync(cancellationToken)) is "auth_ok"
                ? session
                : throw new HomeException(HomeAssistantClient.TokenRejectedMessage) { IsAuthFailure = true };
        }
        catch
        {
            session.Dispose();
            throw;
        }
    }

    /// <summary>Sends a command and returns the ID that its responses carry.</summary>
    public async Task<long> SendCommandAsync(JsonObject command, CancellationToken cancellationToken)
    {
        command["id"] = ++_lastCommandId;
        await SendAsync(command, cancellationToken);
        return _lastCommandId;
    }

    /// <summary>Reads the next message. Home Assistant may batch several in one JSON array.</summary>
    /// <exception cref="HomeException">The server closed the session or sent an oversized message.</exception>
    /// <exception cref="WebSocketException">The connection was lost.</exception>
    public async Task<JsonElement> ReadAsync(CancellationToken cancellationToken)
    {
        while (_pending.Count == 0)
        {
            var payload = await ReceiveAsync(cancellationToken);
            if (payload.ValueKind is JsonValueKind.Array)
            {
                foreach (var item in payload.EnumerateArray())
                {
                    _pending.Enqueue(item);
                }
            }
            else
            {
                _pending.Enqueue(payload);
            }
        }

        return _pending.Dequeue();
    }

    public static string? GetMessageType(JsonElement message) =>
        message.ValueKind is JsonValueKind.Object
        && message.TryGetProperty("type", out var type)
        && type.ValueKind is JsonValueKind.String
            ? type.GetString()
            : null;

    public void Dispose() => _socket.Dispose();

    private Task SendAsync(JsonObject message, CancellationToken cancellationToken) =>
        _socket.SendAsync(
            Encoding.UTF8.GetBytes(message.ToJsonString()),
            WebSocketMessageType.Text,
            endOfMessage: true,
            cancellationToken
        );

    private async Task<JsonElement> ReceiveAsync(CancellationToken cancellationToken)
    {
        // The full state list is large and arrives only once, so its buffer is not retained.
        if (_buffer.Capacity > MaxRetainedBufferBytes)
        {
            _buffer = new();
        }
        else
        {
            _buffer.ResetWrittenCount();
        }

        while (true)
        {
            var read = await _socket.ReceiveAsync(_buffer.GetMemory(16 * 1024), cancellationToken);
            if (read.MessageType is WebSocketMessageType.Close)
            {
                throw new HomeException(
                    $"Home Assistant closed the connection. {PlainText.Shown(_socket.CloseStatusDescription ?? "", 200)}".TrimEnd()
                );
            }

            _buffer.Advance(read.Count);
            if (_buffer.WrittenCount > MaxMessageBytes)
            {
                throw new HomeException($"Home Assistant sent a message larger than {MaxMessageBytes >> 20} MiB.");
            }

            if (read.EndOfMessage)
            {
                return JsonElement.Parse(_buffer.WrittenSpan);
            }
        }
    }
}
