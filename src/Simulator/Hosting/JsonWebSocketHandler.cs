using System.Collections.Concurrent;
using System.Net.WebSockets;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace Jarvis.Simulator.Hosting;

/// <summary>Base class for simulated services that exchange JSON messages over WebSockets.</summary>
internal abstract class JsonWebSocketHandler
{
    private const int MaxMessageBytes = 64 * 1024;
    private readonly ConcurrentDictionary<WebSocket, bool> sockets = new();

    /// <summary>The number of open sessions that have been accepted.</summary>
    public int Count => sockets.Count(o => o.Value);

    public void AbortAll()
    {
        foreach (var socket in sockets.Keys)
        {
            socket.Abort();
        }
    }

    public async Task ServeAsync(HttpContext http)
    {
        if (!http.WebSockets.IsWebSocketRequest)
        {
            http.Response.StatusCode = 400;
            return;
        }

        using var socket = await http.WebSockets.AcceptWebSocketAsync();
        sockets[socket] = false;
        try
        {
            await RunSessionAsync(socket, http);
        }
        catch (Exception e) when (e is WebSocketException or OperationCanceledException or IOException)
        {
            // The client disconnected or the session was aborted.
        }
        finally
        {
            sockets.TryRemove(socket, out _);
        }
    }

    protected abstract Task RunSessionAsync(WebSocket socket, HttpContext http);

    protected void MarkAccepted(WebSocket socket) => sockets[socket] = true;

    /// <summary>Returns null if the client closes the socket or sends anything but a JSON object.</summary>
    protected static async Task<JsonObject?> ReadAsync(WebSocket socket, CancellationToken cancellationToken)
    {
        var buffer = new byte[MaxMessageBytes];
        for (var length = 0; length < buffer.Length; )
        {
            var read = await socket.ReceiveAsync(buffer.AsMemory(length), cancellationToken);
            if (read.MessageType != WebSocketMessageType.Text)
            {
                return null;
            }

            length += read.Count;
            if (!read.EndOfMessage)
            {
                continue;
            }

            try
            {
                return JsonNode.Parse(buffer.AsSpan(0, length)) as JsonObject;
            }
            catch (JsonException)
            {
                return null;
            }
        }

        return null;
    }

    protected static Task SendAsync(WebSocket socket, JsonNode message, CancellationToken cancellationToken) =>
        socket.SendAsync(
            Encoding.UTF8.GetBytes(message.ToJsonString()),
            WebSocketMessageType.Text,
            true,
            cancellationToken
        );
}
