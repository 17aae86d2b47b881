using System.Net;
using System.Net.WebSockets;
using System.Text;
using Jarvis.Platform.Auth;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Jarvis.Server.Tests.Platform.Auth;

public sealed class HubSignInTests(SharedServers shared) : IClassFixture<SharedServers>
{
    private static readonly TimeSpan WaitTimeout = TestTimeout.Hang;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Hub_connection_by_cookie_or_token_is_closed_immediately_on_sign_out(bool byCookie)
    {
        await using var server = await TestServer.StartAsync();
        var session = await server.SignInAsync();
        using var socket = await ConnectAsync(
            server,
            byCookie ? ("Cookie", session.HubCookie) : ("Authorization", $"Bearer {session.Access}")
        );
        Assert.StartsWith("{}", await HandshakeAsync(socket), StringComparison.Ordinal);

        server.Time.Advance(TimeSpan.FromHours(1));
        Assert.Equal(WebSocketState.Open, socket.State);
        using var logout = await server.SendAsync(HttpMethod.Post, "/api/auth/logout", cookie: session.RefreshCookie);
        await ReadToCloseAsync(socket);
        Assert.NotEqual(WebSocketState.Open, socket.State);
    }

    [Theory]
    [InlineData("events")]
    [InlineData("cluster")]
    public async Task Connection_limit_applies_per_session(string hub)
    {
        await using var server = await TestServer.StartAsync([("Hubs:MaxConnectionsPerSession", "2")]);
        var (greedy, other) = (await server.SignInAsync(), await server.SignInAsync());
        var hubUrl = new Uri($"ws://{server.Address.Authority}/hubs/{hub}");
        // The server may process the connections in any order.
        using var first = await OpenAsync(greedy);
        using var second = await OpenAsync(greedy);
        using var third = await OpenAsync(greedy);
        using var otherSocket = await OpenAsync(other);
        ClientWebSocket[] all = [first, second, third];
        await await Task.WhenAny(all.Select(ReadToCloseAsync));
        Assert.Single(all, socket => socket.State is not WebSocketState.Open);
        Assert.Equal(WebSocketState.Open, otherSocket.State);

        async Task<ClientWebSocket> OpenAsync(SignedInUser session)
        {
            var socket = await ConnectAsync(server, hubUrl, ("Cookie", session.HubCookie));
            await HandshakeAsync(socket, hub == "cluster" ? "messagepack" : "json");
            return socket;
        }
    }

    [Theory]
    [InlineData("Cookie", "AAAA", HttpStatusCode.Unauthorized)]
    [InlineData("Authorization", "Bearer a.b.c", HttpStatusCode.Unauthorized)]
    [InlineData("X-Nothing", "1", HttpStatusCode.Unauthorized)]
    [InlineData("Origin", "http://evil.example", HttpStatusCode.Forbidden)]
    public async Task Hub_rejects_invalid_credentials_and_foreign_origins(
        string name,
        string value,
        HttpStatusCode status
    )
    {
        var server = await shared.GetServerAsync();
        var session = await server.SignInAsync();
        using var socket = new ClientWebSocket();
        socket.Options.CollectHttpResponseDetails = true;
        if (name == "Origin")
        {
            socket.Options.SetRequestHeader("Cookie", session.HubCookie);
        }

        socket.Options.SetRequestHeader(
            name,
            name == "Cookie" ? $"{server.Services.GetRequiredService<AuthCookies>().HubName}={value}" : value
        );
        await Assert.ThrowsAsync<WebSocketException>(() =>
            socket.ConnectAsync(GetHubUrl(server), Cancellation).WaitAsync(WaitTimeout, Cancellation)
        );
        Assert.Equal(status, socket.HttpStatusCode);
    }

    [Fact]
    public async Task Stopping_server_closes_hub_connections_and_rejects_new_ones()
    {
        await using var server = await TestServer.StartAsync();
        var session = await server.SignInAsync();
        using var socket = await ConnectAsync(server, ("Cookie", session.HubCookie));
        await HandshakeAsync(socket);
        server.Services.GetRequiredService<IHostApplicationLifetime>().StopApplication();
        await ReadToCloseAsync(socket);

        using var reconnect = new ClientWebSocket();
        reconnect.Options.CollectHttpResponseDetails = true;
        reconnect.Options.SetRequestHeader("Cookie", session.HubCookie);
        await Assert.ThrowsAsync<WebSocketException>(() =>
            reconnect.ConnectAsync(GetHubUrl(server), Cancellation).WaitAsync(WaitTimeout, Cancellation)
        );
        Assert.Equal(HttpStatusCode.ServiceUnavailable, reconnect.HttpStatusCode);
    }

    [Fact]
    public async Task Signing_out_does_not_affect_other_sessions_of_the_account()
    {
        await using var server = await TestServer.StartAsync();
        var (first, second) = (await server.SignInAsync(), await server.SignInAsync());
        using var socket = await ConnectAsync(server, ("Cookie", second.HubCookie));
        await HandshakeAsync(socket);
        using var logout = await server.SendAsync(HttpMethod.Post, "/api/auth/logout", first.Access);
        using var me = await server.SendAsync(HttpMethod.Get, "/api/auth/me", second.Access);
        Assert.Equal((HttpStatusCode.OK, WebSocketState.Open), (me.StatusCode, socket.State));
    }

    private static Uri GetHubUrl(TestServer server) => new($"ws://{server.Address.Authority}/hubs/events");

    private static Task<ClientWebSocket> ConnectAsync(TestServer server, (string Name, string Value) header) =>
        ConnectAsync(server, GetHubUrl(server), header);

    private static async Task<ClientWebSocket> ConnectAsync(
        TestServer server,
        Uri hub,
        (string Name, string Value) header
    )
    {
        var socket = new ClientWebSocket();
        socket.Options.SetRequestHeader("Origin", $"http://{server.Address.Authority}");
        socket.Options.SetRequestHeader(header.Name, header.Value);
        await socket.ConnectAsync(hub, Cancellation).WaitAsync(WaitTimeout, Cancellation);
        return socket;
    }

    private static async Task<string> HandshakeAsync(ClientWebSocket socket, string protocol = "json")
    {
        await socket.SendAsync(
            Encoding.UTF8.GetBytes($"{{\"protocol\":\"{protocol}\",\"version\":1}}\u001e"),
            WebSocketMessageType.Text,
            endOfMessage: true,
            Cancellation
        );
        var buffer = new byte[4096];
        var read = await socket.ReceiveAsync(buffer, Cancellation).WaitAsync(WaitTimeout, Cancellation);
        return Encoding.UTF8.GetString(buffer, 0, read.Count);
    }

    private static async Task ReadToCloseAsync(ClientWebSocket socket)
    {
        var buffer = new byte[4096];
        try
        {
            while (
                (await socket.ReceiveAsync(buffer, Cancellation).WaitAsync(WaitTimeout, Cancellation)).MessageType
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
    }
}
