using System.Collections.Concurrent;
using System.Text.Json.Nodes;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;

namespace Jarvis.Server.Tests.Integrations.Notifications;

/// <summary>A recorded HTTP request.</summary>
internal sealed record WebhookRequest(string Method, string Path, IHeaderDictionary Headers, JsonNode? Body);

/// <summary>
/// A loopback HTTP server that stands in for a vendor's API. It records every request and returns a configurable
/// response.
/// </summary>
internal sealed class FakeWebhookServer : IAsyncDisposable
{
    private readonly WebApplication _app;
    private readonly ConcurrentQueue<WebhookRequest> _requests = new();

    private FakeWebhookServer(int port)
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.UseUrls($"http://127.0.0.1:{port}");
        _app = builder.Build();
        _app.Run(async context =>
        {
            var request = context.Request;
            var text = await new StreamReader(request.Body).ReadToEndAsync(context.RequestAborted);
            var recorded = new WebhookRequest(
                request.Method,
                $"{request.Path}{request.QueryString}",
                new HeaderDictionary(request.Headers.ToDictionary(h => h.Key, h => h.Value)),
                text.Length == 0 ? null : JsonNode.Parse(text)
            );
            _requests.Enqueue(recorded);
            if (ResponseGate is { } gate)
            {
                await gate.Task.WaitAsync(context.RequestAborted);
            }

            var (status, responseBody) = Respond(recorded);
            context.Response.StatusCode = status;
            await context.Response.WriteAsync(responseBody, context.RequestAborted);
        });
    }

    public Func<WebhookRequest, (int Status, string Body)> Respond { get; set; } = _ => (200, "{}");

    /// <summary>If set, requests are recorded but get no response until this completes.</summary>
    public TaskCompletionSource? ResponseGate { get; set; }

    public IReadOnlyList<WebhookRequest> Requests => [.. _requests];

    public Uri Address => new(_app.Urls.Single());

    public static async Task<FakeWebhookServer> StartAsync(int port = 0)
    {
        var server = new FakeWebhookServer(port);
        await server._app.StartAsync(TestContext.Current.CancellationToken);
        return server;
    }

    public async ValueTask DisposeAsync()
    {
        ResponseGate?.TrySetResult();
        await _app.StopAsync(CancellationToken.None);
        await _app.DisposeAsync();
    }
}
