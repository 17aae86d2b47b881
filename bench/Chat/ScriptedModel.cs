using System.Collections.Concurrent;
using System.Diagnostics;
using System.Globalization;
using System.Text.Json;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;

namespace Jarvis.Bench.Chat;

/// <summary>OpenAI's chat API and Anthropic's Messages API, whose every piece tells its number and when it was sent.</summary>
internal sealed class ScriptedModel : IAsyncDisposable
{
    public const int Pieces = 40;
    private static readonly TimeSpan Thinks = TimeSpan.FromMilliseconds(300);
    private static readonly TimeSpan Between = TimeSpan.FromMilliseconds(30);

    private static readonly Wire OpenAi = new(
        "",
        piece => Chunk($$"""{"content":"{{piece}}"}""", "null"),
        Chunk("{}", "\"stop\"") + "data: [DONE]\n\n"
    );

    private static readonly Wire Anthropic = new(
        Event(
            "message_start",
            """ "message":{"id":"x","type":"message","role":"assistant","model":"scripted","content":[],"stop_reason":null,"stop_sequence":null,"usage":{"input_tokens":100,"output_tokens":1}}"""
        ) + Event("content_block_start", """ "index":0,"content_block":{"type":"text","text":""}"""),
        piece => Event("content_block_delta", $$""" "index":0,"delta":{"type":"text_delta","text":"{{piece}}"}"""),
        Event("content_block_stop", """ "index":0""")
            + Event(
                "message_delta",
                """ "delta":{"stop_reason":"end_turn","stop_sequence":null},"usage":{"output_tokens":40}"""
            )
            + "event: message_stop\ndata: {\"type\":\"message_stop\"}\n\n"
    );

    private readonly WebApplication _app;
    private readonly ConcurrentDictionary<string, long> _asked = new(StringComparer.Ordinal);
    private int _now;

    private ScriptedModel()
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.UseUrls("http://127.0.0.1:0");
        _app = builder.Build();
        _app.MapPost("/v1/chat/completions", context => AnswerAsync(context, OpenAi));
        _app.MapPost("/v1/messages", context => AnswerAsync(context, Anthropic));
    }

    /// <summary>What stands before the pieces of an answer, around each, and after them.</summary>
    private sealed record Wire(string Head, Func<string, string> Piece, string End);

    public Uri Address => new(_app.Urls.Single());

    public HttpClient Http => field ??= new() { BaseAddress = Address };

    public int Most { get; private set; }

    public static async Task<ScriptedModel> StartAsync(CancellationToken cancellationToken)
    {
        var model = new ScriptedModel();
        await model._app.StartAsync(cancellationToken);
        return model;
    }

    public long AskedAt(string message) => _asked[message];

    public async ValueTask DisposeAsync()
    {
        Http.Dispose();
        await _app.DisposeAsync();
    }

    private async Task AnswerAsync(HttpContext context, Wire wire)
    {
        var arrived = Stopwatch.GetTimestamp();
        using (
            var body = await JsonDocument.ParseAsync(context.Request.Body, cancellationToken: context.RequestAborted)
        )
        {
            var last = body.RootElement.GetProperty("messages").EnumerateArray().Last().GetProperty("content");
            _asked[
                last.ValueKind == JsonValueKind.String ? last.GetString()! : last[0].GetProperty("text").GetString()!
            ] = arrived;
        }

        Most = Math.Max(Most, Interlocked.Increment(ref _now));
        context.Response.ContentType = "text/event-stream";
        await Rig.PauseAsync(Thinks, context.RequestAborted);
        // No two answers take the same time: questions that once came together would else do so for ever.
        var between = Between * (0.75 + Random.Shared.NextDouble() / 2);
        for (var i = 0; i < Pieces; i++)
        {
            await context.Response.WriteAsync(
                (i == 0 ? wire.Head : "")
                    + wire.Piece(string.Create(CultureInfo.InvariantCulture, $"{i}:{Stopwatch.GetTimestamp()} ")),
                context.RequestAborted
            );
            await context.Response.Body.FlushAsync(context.RequestAborted);
            await Rig.PauseAsync(between, context.RequestAborted);
        }

        await context.Response.WriteAsync(wire.End, context.RequestAborted);
        Interlocked.Decrement(ref _now);
    }

    private static string Chunk(string delta, string finish) =>
        $$"""data: {"id":"x","object":"chat.completion.chunk","created":1,"model":"scripted","choices":[{"index":0,"delta":{{delta}},"finish_reason":{{finish}}}]}"""
        + "\n\n";

    private static string Event(string type, string rest) => $"event: {type}\ndata: {{\"type\":\"{type}\",{rest}}}\n\n";
}
