using System.Net.WebSockets;
using System.Text;

namespace Jarvis.Server.Tests.Platform.Auth;

/// <summary>A WebSocket connection to the events hub.</summary>
internal sealed class HubSocket : IAsyncDisposable
{
    private static readonly TimeSpan WaitTimeout = TestTimeout.Hang;
    private readonly ClientWebSocket _socket = new();

    private HubSocket() { }

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public static async Task<HubSocket> OpenAsync(TestServer server, string cookie)
    {
        var hub = new HubSocket();
        hub._socket.Options.SetRequestHeader("Origin", $"http://{server.Address.Authority}");
        hub._socket.Options.SetRequestHeader("Cookie", cookie);
        await hub
            ._socket.ConnectAsync(new($"ws://{server.Address.Authority}/hubs/events"), Cancellation)
            .WaitAsync(WaitTimeout, Cancellation);
        await hub._socket.SendAsync(
            Encoding.UTF8.GetBytes("{\"protocol\":\"json\",\"version\":1}\u001e"),
            WebSocketMessageType.Text,
            endOfMessage: true,
            Cancellation
        );
        var buffer = new byte[4096];
        var read = await hub._socket.ReceiveAsync(buffer, Cancellation).WaitAsync(WaitTimeout, Cancellation);
        Assert.StartsWith("{}", Encoding.UTF8.GetString(buffer, 0, read.Count), StringComparison.Ordinal);
        return hub;
    }

    /// <summary>The server's clock stands still meanwhile, so no timer or periodic check can have closed the socket.</summary>
    public async Task ClosesImmediatelyAsync()
    {
        var buffer = new byte[4096];
        try
        {
            while (
                (await _socket.ReceiveAsync(buffer, Cancellation).WaitAsync(WaitTimeout, Cancellation)).MessageType
                != WebSocketMessageType.Close
            )
            {
                continue;
            }
        }
        catch (WebSocketException)
        {
            // An aborted connection ends without a closing frame.
        }

        Assert.NotEqual(WebSocketState.Open, _socket.State);
    }

    public Task SendAsync(string message) =>
        _socket.SendAsync(
            Encoding.UTF8.GetBytes($"{message}\u001e"),
            WebSocketMessageType.Text,
            endOfMessage: true,
            Cancellation
        );

    /// <summary>Returns all the text that arrives until it contains the marker.</summary>
    public async Task<string> ReceiveUntilAsync(string marker)
    {
        var buffer = new byte[64 * 1024];
        var text = "";
        while (!text.Contains(marker, StringComparison.Ordinal))
        {
            var read = await _socket.ReceiveAsync(buffer, Cancellation).WaitAsync(WaitTimeout, Cancellation);
            Assert.NotEqual(WebSocketMessageType.Close, read.MessageType);
            text += Encoding.UTF8.GetString(buffer, 0, read.Count);
        }

        return text;
    }

    public ValueTask DisposeAsync()
    {
        _socket.Dispose();
        return ValueTask.CompletedTask;
    }
}
