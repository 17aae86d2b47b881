using System.Collections.Concurrent;
using System.Text.Json.Nodes;
using Jarvis.Assistant.Chat;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;

namespace Jarvis.Server.Tests.Assistant.Chat;

/// <summary>OpenAI's <c>POST /v1/embeddings</c> on loopback. A text is about animals, or it is not.</summary>
internal sealed class FakeEmbeddingServer : IAsyncDisposable
{
    /// <summary>A model with the two axes swapped, so that mixing it with another model finds the wrong memory.</summary>
    public const string SwappedModel = "swapped";

    private readonly WebApplication _app;

    private FakeEmbeddingServer()
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.UseUrls("http://127.0.0.1:0");
        _app = builder.Build();
        _app.MapPost("/v1/embeddings", context => (Override ?? EmbedAsync)(context));
    }

    /// <summary>The texts of each request that was answered normally.</summary>
    public ConcurrentQueue<string[]> Inputs { get; } = new();

    public string? Authorization { get; private set; }

    /// <summary>Replaces the normal response.</summary>
    public RequestDelegate? Override { get; set; }

    public static async Task<FakeEmbeddingServer> StartAsync()
    {
        var server = new FakeEmbeddingServer();
        await server._app.StartAsync(TestContext.Current.CancellationToken);
        return server;
    }

    public EmbeddingServerOptions CreateOptions(string model = "plain") =>
        new() { Endpoint = new($"{_app.Urls.Single()}/v1"), Model = model };

    public ValueTask DisposeAsync() => _app.DisposeAsync();

    private async Task EmbedAsync(HttpContext context)
    {
        var body = (await JsonNode.ParseAsync(context.Request.Body, cancellationToken: context.RequestAborted))!;
        var model = (string?)body["model"];
        string[] texts = [.. body["input"]!.AsArray().Select(text => (string)text!)];
        if (model is null || texts.Length == 0 || texts.Contains("") || (string?)body["encoding_format"] != "float")
        {
            context.Response.StatusCode = StatusCodes.Status400BadRequest;
            return;
        }

        Inputs.Enqueue(texts);
        Authorization = context.Request.Headers.Authorization;
        // Reversed and not normalized: the client must use the index, and must not assume unit length.
        var data = texts
            .Select(
                (text, index) =>
                    new JsonObject
                    {
                        ["object"] = "embedding",
                        ["index"] = index,
                        ["embedding"] =
                            IsAboutAnimals(text) == (model == SwappedModel)
                                ? new JsonArray(0.0, 0.1)
                                : new JsonArray(0.1, 0.0),
                    }
            )
            .Reverse();
        var response = new JsonObject
        {
            ["object"] = "list",
            ["data"] = new JsonArray([.. data]),
            ["model"] = model,
            ["usage"] = new JsonObject { ["prompt_tokens"] = texts.Length, ["total_tokens"] = texts.Length },
        };
        context.Response.ContentType = "application/json";
        await context.Response.WriteAsync(response.ToJsonString(), context.RequestAborted);
    }

    private static bool IsAboutAnimals(string text) => text.Split(' ').Any(word => word is "dog" or "terrier");
}
