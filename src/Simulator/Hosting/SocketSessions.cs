using System.Collections.Concurrent;
using System.Net.WebSockets;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace Jarvis.Simulator.Hosting;

/// <summary>Those who speak JSON with a simulated service through WebSockets.</summary>
internal abstract class SocketSessions
{
    private const int LargestMessage = 64 * 1024;
    private readonly ConcurrentDictionary<WebSocket, bool> open = new();

    /// <summary>Those of them who were let in.</summary>
    public int Count => open.Count(o => o.Value);

    public void Drop()
    {
        foreach (var socket in open.Keys)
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
        open[socket] = false;
        try
        {
            await SpeakAsync(socket, http);
        }
        catch (Exception e) when (e is WebSocketException or OperationCanceledException or IOException)
        {
            // The other side is gone, or was dropped.
        }
        finally
        {
            open.TryRemove(socket, out _);
        }
    }

    protected abstract Task SpeakAsync(WebSocket socket, HttpContext http);

    protected void LetIn(WebSocket socket) => open[socket] = true;

    /// <summary>Null when the other side closes, or says what is no JSON object.</summary>
    protected static async Task<JsonObject?> ReadAsync(WebSocket socket, CancellationToken cancellationToken)
    {
        var buffer = new byte[LargestMessage];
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
