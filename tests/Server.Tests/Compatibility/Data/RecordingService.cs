using System.Collections.Concurrent;
using System.Net.WebSockets;
using System.Text;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;

namespace Jarvis.Server.Tests.Compatibility.Data;

/// <summary>Stands in for every service that the stored settings name. Records each request and rejects it.</summary>
internal sealed class RecordingService : IAsyncDisposable
{
    private readonly ConcurrentQueue<string> _requests = new();
    private readonly WebApplication _app;

    private RecordingService(string address)
    {
        var builder = WebApplication.CreateEmptyBuilder(new());
        builder.WebHost.UseKestrelCore().UseUrls(address);
        _app = builder.Build();
        _app.UseWebSockets();
        _app.Run(HandleAsync);
    }

    /// <summary>The address is fixed by the stored data, so this waits while another test run is using it.</summary>
    public static async Task<RecordingService> StartAsync(string address)
    {
        RecordingService? service = null;
        await Polling.UntilAsync($"{address} to be free", async () =>
        {
            service = new(address);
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

    private async Task HandleAsync(HttpContext context)
    {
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
