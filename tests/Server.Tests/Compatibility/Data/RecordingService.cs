using System.Buffers;
using System.Collections.Concurrent;
using System.Net;
using System.Net.WebSockets;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;

namespace Jarvis.Server.Tests.Compatibility.Data;

/// <summary>Stands in for every service that the stored settings name. Records each request and rejects it.</summary>
internal sealed class RecordingService : IAsyncDisposable
{
    private readonly ConcurrentQueue<string> _requests = new();
    private readonly WebApplication _app;

    private RecordingService(
        IPEndPoint http,
        int? smtpPort,
        int? mqttPort,
        (int Port, X509Certificate2 Certificate)? https
    )
    {
        var builder = WebApplication.CreateEmptyBuilder(new());
        builder
            .WebHost.UseKestrelCore()
            .UseKestrelHttpsConfiguration()
            .ConfigureKestrel(kestrel =>
            {
                kestrel.Listen(http);
                if (smtpPort is { } smtp)
                {
                    kestrel.Listen(http.Address, smtp, listen => listen.Run(HandleSmtpAsync));
                }

                if (mqttPort is { } mqtt)
                {
                    kestrel.Listen(http.Address, mqtt, listen => listen.Run(HandleMqttAsync));
                }

                if (https is { } tls)
                {
                    kestrel.Listen(http.Address, tls.Port, listen => listen.UseHttps(tls.Certificate));
                }
            });
        _app = builder.Build();
        _app.UseWebSockets();
        _app.Run(HandleAsync);
    }

    public string HttpAddress => _app.Urls.First();

    /// <summary>Answers the requests below its path, which are not recorded.</summary>
    public IdentityProviderMock? IdentityProvider { get; set; }

    /// <summary>The stored data fixes the addresses, so this waits while another test run is using them.</summary>
    public static async Task<RecordingService> StartAsync(
        IPEndPoint http,
        int? smtpPort = null,
        int? mqttPort = null,
        (int Port, X509Certificate2 Certificate)? https = null
    )
    {
        RecordingService? service = null;
        await Polling.UntilAsync($"{http} to be free", async () =>
        {
            service = new(http, smtpPort, mqttPort, https);
            try
            {
                await service._app.StartAsync(TestContext.Current.CancellationToken);
                return true;
            }
            catch (IOException)
            {
                await service.DisposeAsync();
                return false;
            }
        });
        return service!;
    }

    public bool HasReceived(string text) => _requests.Any(request => request.Contains(text, StringComparison.Ordinal));

    public ValueTask DisposeAsync() => _app.DisposeAsync();

    private async Task HandleSmtpAsync(ConnectionContext connection)
    {
        const string Login = "AUTH PLAIN ";
        using var reader = new StreamReader(connection.Transport.Input.AsStream(leaveOpen: true));
        await ReplyAsync("220 mock");
        await reader.ReadLineAsync(connection.ConnectionClosed);
        await ReplyAsync("250-mock\r\n250 AUTH PLAIN");
        var command = await reader.ReadLineAsync(connection.ConnectionClosed) ?? "";
        if (command.StartsWith(Login, StringComparison.Ordinal))
        {
            _requests.Enqueue(Encoding.UTF8.GetString(Convert.FromBase64String(command[Login.Length..])));
        }

        await ReplyAsync("535 Rejected");

        async Task ReplyAsync(string text) =>
            await connection.Transport.Output.WriteAsync(
                Encoding.ASCII.GetBytes($"{text}\r\n"),
                connection.ConnectionClosed
            );
    }

    private async Task HandleMqttAsync(ConnectionContext connection)
    {
        // The client sends CONNECT, which holds the password, in one write.
        var connect = await connection.Transport.Input.ReadAsync(connection.ConnectionClosed);
        _requests.Enqueue(Encoding.UTF8.GetString(connect.Buffer.ToArray()));
        connection.Transport.Input.AdvanceTo(connect.Buffer.End);

        byte[] notAuthorized = [0x20, 3, 0, 0x87, 0];
        await connection.Transport.Output.WriteAsync(notAuthorized, connection.ConnectionClosed);
    }

    private async Task HandleAsync(HttpContext context)
    {
        if (IdentityProvider is { } provider && context.Request.Path.StartsWithSegments(provider.Path))
        {
            await provider.HandleAsync(context);
            return;
        }

        var cancellation = context.RequestAborted;
        if (context.WebSockets.IsWebSocketRequest)
        {
            // Home Assistant asks for the token in its first message.
            using var socket = await context.WebSockets.AcceptWebSocketAsync();
            await socket.SendAsync(
                """{"type":"auth_required"}"""u8.ToArray(),
                WebSocketMessageType.Text,
                true,
                cancellation
            );
            var buffer = new byte[4096];
            var message = await socket.ReceiveAsync(buffer, cancellation);
            _requests.Enqueue(Encoding.UTF8.GetString(buffer, 0, message.Count));
            return;
        }

        using var reader = new StreamReader(context.Request.Body);
        var headers = string.Join('\n', context.Request.Headers.Select(header => header.Value));
        _requests.Enqueue($"{context.Request.Path}\n{headers}\n{await reader.ReadToEndAsync(cancellation)}");
        context.Response.StatusCode = StatusCodes.Status401Unauthorized;
    }
}
