using System.Collections.Concurrent;
using System.Text.Json.Nodes;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;

namespace Jarvis.Server.Tests.Notifications;

/// <summary>A request that came, as it was sent.</summary>
internal sealed record Heard(string Method, string Path, IHeaderDictionary Headers, JsonNode? Body);

/// <summary>The HTTP side of a vendor's cloud on loopback: hears everything, and answers as it is told.</summary>
internal sealed class Ear : IAsyncDisposable
{
    private readonly WebApplication _app;
    private readonly ConcurrentQueue<Heard> _heard = new();

    private Ear(int port)
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.UseUrls($"http://127.0.0.1:{port}");
        _app = builder.Build();
        _app.Run(async context =>
        {
            var request = context.Request;
            var text = await new StreamReader(request.Body).ReadToEndAsync(context.RequestAborted);
            var heard = new Heard(
                request.Method,
                $"{request.Path}{request.QueryString}",
                new HeaderDictionary(request.Headers.ToDictionary(h => h.Key, h => h.Value)),
                text.Length == 0 ? null : JsonNode.Parse(text)
            );
            _heard.Enqueue(heard);
            if (Hold is { } hold)
            {
                await hold.Task.WaitAsync(context.RequestAborted);
            }

            var (status, answer) = Answer(heard);
            context.Response.StatusCode = status;
            await context.Response.WriteAsync(answer, context.RequestAborted);
        });
    }

    public Func<Heard, (int Status, string Body)> Answer { get; set; } = _ => (200, "{}");

    /// <summary>Takes the request, and answers only once this is set.</summary>
    public TaskCompletionSource? Hold { get; set; }

    public IReadOnlyList<Heard> All => [.. _heard];

    public Uri Address => new(_app.Urls.Single());

    public static async Task<Ear> StartAsync(int port = 0)
    {
        var ear = new Ear(port);
        await ear._app.StartAsync(TestContext.Current.CancellationToken);
        return ear;
    }

    public async ValueTask DisposeAsync()
    {
        Hold?.TrySetResult();
        await _app.StopAsync(CancellationToken.None);
        await _app.DisposeAsync();
    }
}
