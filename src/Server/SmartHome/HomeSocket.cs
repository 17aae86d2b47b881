using System.Buffers;
using System.Net.WebSockets;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Safety;

namespace Jarvis.Server.SmartHome;

/// <summary>A session of Home Assistant's WebSocket API, signed in. A connection that is only half there is noticed by its pings.</summary>
internal sealed class HomeSocket : IDisposable
{
    private const int Largest = 64 * 1024 * 1024;
    private const int Usual = 1024 * 1024;
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(15);
    private readonly ClientWebSocket _socket = new();
    private readonly Queue<JsonElement> _read = new();
    private ArrayBufferWriter<byte> _buffer = new();
    private long _last;

    private HomeSocket()
    {
        (_socket.Options.KeepAliveInterval, _socket.Options.KeepAliveTimeout) = (Patience, Patience);
        _socket.Options.Proxy = null;
    }

    /// <exception cref="HomeException">It does not take the token, or speaks otherwise.</exception>
    /// <exception cref="WebSocketException">It cannot be reached.</exception>
    public static async Task<HomeSocket> OpenAsync(HomeAccess at, CancellationToken cancellationToken)
    {
        var session = new HomeSocket();
        try
        {
            var address = new UriBuilder(at.Address)
            {
                Scheme = at.Address.Scheme is "https" ? "wss" : "ws",
                Path = "/api/websocket",
            };
            await session._socket.ConnectAsync(address.Uri, cancellationToken);
            if (TypeOf(await session.ReadAsync(cancellationToken)) is not "auth_required")
            {
                throw new HomeException($"What answers at {at.Address.Authority} is no Home Assistant.");
            }

            await session.SendAsync(
                new JsonObject { ["type"] = "auth", ["access_token"] = at.Token },
                cancellationToken
            );
            return TypeOf(await session.ReadAsync(cancellationToken)) is "auth_ok"
                ? session
                : throw new HomeException(HomeAssistantClient.Refused) { IsRefused = true };
        }
        catch
        {
            session.Dispose();
            throw;
        }
    }

    /// <summary>Sends a command, and gives the id by which its answers are known.</summary>
    public async Task<long> AskAsync(JsonObject command, CancellationToken cancellationToken)
    {
        command["id"] = ++_last;
        await SendAsync(command, cancellationToken);
        return _last;
    }

    /// <summary>The next message. Several may come as one list.</summary>
    /// <exception cref="HomeException">The other side ended the session, or says too much at once.</exception>
    /// <exception cref="WebSocketException">The connection broke.</exception>
    public async Task<JsonElement> ReadAsync(CancellationToken cancellationToken)
    {
        while (_read.Count == 0)
        {
            var whole = await ReceiveAsync(cancellationToken);
            if (whole.ValueKind is JsonValueKind.Array)
            {
                foreach (var one in whole.EnumerateArray())
                {
                    _read.Enqueue(one);
                }
            }
            else
            {
                _read.Enqueue(whole);
            }
        }

        return _read.Dequeue();
    }

    public static string? TypeOf(JsonElement message) =>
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
        // The list of all states is long, and comes once.
        if (_buffer.Capacity > Usual)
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
                    $"Home Assistant ended the connection. {PlainText.Shown(_socket.CloseStatusDescription ?? "", 200)}".TrimEnd()
                );
            }

            _buffer.Advance(read.Count);
            if (_buffer.WrittenCount > Largest)
            {
                throw new HomeException($"Home Assistant says more than {Largest >> 20} MiB at once.");
            }

            if (read.EndOfMessage)
            {
                return JsonElement.Parse(_buffer.WrittenSpan);
            }
        }
    }
}
