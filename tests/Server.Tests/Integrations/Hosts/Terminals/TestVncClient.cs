using System.Buffers.Binary;
using System.Net.WebSockets;
using System.Text.Json;
using Jarvis.Server.Tests.Integrations.Clusters;

namespace Jarvis.Server.Tests.Integrations.Hosts;

/// <summary>A graphical console client that connects like a browser, with a cookie and no VNC password.</summary>
internal sealed class TestVncClient : IDisposable
{
    private readonly ClientWebSocket _socket = new();

    /// <summary>The first text message: <c>ready</c>, or <c>closed</c> if the console was refused.</summary>
    public JsonElement Status { get; private set; }

    public string? RefusalCode => Status.TryGetProperty("code", out var code) ? code.GetString() : null;

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    public static async Task<TestVncClient> ConnectAsync(ClusterRig rig, string path, SignedInUser? user = null)
    {
        var client = new TestVncClient();
        client._socket.Options.SetRequestHeader("Cookie", (user ?? rig.Signed).HubCookie);
        client._socket.Options.SetRequestHeader("Origin", rig.Server.Address.GetLeftPart(UriPartial.Authority));
        using var http = new HttpMessageInvoker(MemoryNetwork.CreateHandler(new() { UseCookies = false }));
        await client._socket.ConnectAsync(
            new Uri($"ws://{rig.Server.Address.Authority}/hubs/console/{path}"),
            http,
            Stop
        );
        client.Status = await client.ReadStatusAsync();
        return client;
    }

    /// <summary>Connects and completes the RFB handshake.</summary>
    public static async Task<TestVncClient> OpenAsync(ClusterRig rig, string path, SignedInUser? user = null)
    {
        var client = await ConnectAsync(rig, path, user);
        Assert.True(client.RefusalCode is null, client.Status.GetRawText());
        var version = "RFB 003.008\n"u8.ToArray();
        Assert.Equal(version, await client.ReadAsync(version.Length));
        await client.SendAsync(version);
        // One security type, None.
        Assert.Equal(new byte[] { 1, 1 }, await client.ReadAsync(2));
        await client.SendAsync([1]);
        Assert.Equal(new byte[4], await client.ReadAsync(4));
        await client.SendAsync([1]);
        var serverInit = await client.ReadAsync(24);
        await client.ReadAsync(serverInit[^1]);
        return client;
    }

    public async Task SendAsync(byte[] bytes) =>
        await _socket.SendAsync(bytes.AsMemory(), WebSocketMessageType.Binary, true, Stop);

    public async Task PressAsync(char key)
    {
        await SendAsync([4, 1, 0, 0, 0, 0, 0, (byte)key]);
        await SendAsync([4, 0, 0, 0, 0, 0, 0, (byte)key]);
    }

    /// <summary>Requests the whole screen and returns its pixels.</summary>
    public async Task<byte[]> ReadScreenAsync()
    {
        await SendAsync([3, 0, 0, 0, 0, 0, 2, 128, 1, 144]);
        var rectangles = (await ReadAsync(4))[3];
        using var pixels = new MemoryStream();
        for (var i = 0; i < rectangles; i++)
        {
            var header = await ReadAsync(12);
            var width = BinaryPrimitives.ReadUInt16BigEndian(header.AsSpan(4));
            var height = BinaryPrimitives.ReadUInt16BigEndian(header.AsSpan(6));
            await pixels.WriteAsync(await ReadAsync(width * height * 4), Stop);
        }

        return pixels.ToArray();
    }

    /// <summary>Waits for the <c>closed</c> message and returns its code and text.</summary>
    public async Task<string> WaitForEndAsync()
    {
        Assert.True(RefusalCode is null, $"The console never opened: {Status}");
        var status = await ReadStatusAsync();
        return $"{status.GetProperty("code").GetString()}: {status.GetProperty("message").GetString()}";
    }

    public void Dispose() => _socket.Dispose();

    private async Task<JsonElement> ReadStatusAsync()
    {
        var buffer = new byte[64 * 1024];
        while (true)
        {
            var received = await _socket.ReceiveAsync(buffer.AsMemory(), Stop);
            Assert.NotEqual(WebSocketMessageType.Close, received.MessageType);
            if (received.MessageType is WebSocketMessageType.Text)
            {
                return JsonSerializer.Deserialize<JsonElement>(buffer.AsSpan(0, received.Count));
            }
        }
    }

    private async Task<byte[]> ReadAsync(int count)
    {
        var bytes = new byte[count];
        var filled = 0;
        while (filled < count)
        {
            var received = await _socket.ReceiveAsync(bytes.AsMemory(filled), Stop);
            Assert.Equal(WebSocketMessageType.Binary, received.MessageType);
            filled += received.Count;
        }

        return bytes;
    }
}
