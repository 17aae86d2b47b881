using System.Collections.Concurrent;
using System.Diagnostics;
using System.Globalization;
using System.Text.Json;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;

namespace Jarvis.Bench.Chat;

/// <summary>
/// A fake model server for OpenAI's chat API and Anthropic's Messages API. Each chunk contains its index and send time.
/// </summary>
internal sealed class ScriptedModel : IAsyncDisposable
{
    public const int ChunkCount = 40;
    private static readonly TimeSpan FirstChunkDelay = TimeSpan.FromMilliseconds(300);
    private static readonly TimeSpan ChunkInterval = TimeSpan.FromMilliseconds(30);

    private static readonly StreamFormat OpenAi = new(
        "",
        text => Chunk($$"""{"content":"{{text}}"}""", "null"),
        Chunk("{}", "\"stop\"") + "data: [DONE]\n\n"
    );

    private static readonly StreamFormat Anthropic = new(
        Event(
            "message_start",
            """ "message":{"id":"x","type":"message","role":"assistant","model":"scripted","content":[],"stop_reason":null,"stop_sequence":null,"usage":{"input_tokens":100,"output_tokens":1}}"""
        ) + Event("content_block_start", """ "index":0,"content_block":{"type":"text","text":""}"""),
        text => Event("content_block_delta", $$""" "index":0,"delta":{"type":"text_delta","text":"{{text}}"}"""),
        Event("content_block_stop", """ "index":0""")
            + Event(
                "message_delta",
                """ "delta":{"stop_reason":"end_turn","stop_sequence":null},"usage":{"output_tokens":40}"""
            )
            + "event: message_stop\ndata: {\"type\":\"message_stop\"}\n\n"
    );

    private readonly WebApplication _app;
    private readonly ConcurrentDictionary<string, long> _requestTimes = new(StringComparer.Ordinal);
    private int _activeRequests;

    private ScriptedModel()
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.UseUrls("http://127.0.0.1:0");
        _app = builder.Build();
        _app.MapPost("/v1/chat/completions", context => RespondAsync(context, OpenAi));
        _app.MapPost("/v1/messages", context => RespondAsync(context, Anthropic));
    }

    /// <summary>A provider's stream framing: the text before the chunks, around each chunk, and after them.</summary>
    private sealed record StreamFormat(string Prefix, Func<string, string> FormatChunk, string Suffix);

    public Uri Address => new(_app.Urls.Single());

    public HttpClient Http => field ??= new() { BaseAddress = Address };

    public int PeakConcurrency { get; private set; }

    public static async Task<ScriptedModel> StartAsync(CancellationToken cancellationToken)
    {
        var model = new ScriptedModel();
        await model._app.StartAsync(cancellationToken);
        return model;
    }

    public long GetRequestTime(string message) => _requestTimes[message];

    public async ValueTask DisposeAsync()
    {
        Http.Dispose();
        await _app.DisposeAsync();
    }

    private async Task RespondAsync(HttpContext context, StreamFormat format)
    {
        var arrived = Stopwatch.GetTimestamp();
        using (
            var body = await JsonDocument.ParseAsync(context.Request.Body, cancellationToken: context.RequestAborted)
        )
        {
            var last = body.RootElement.GetProperty("messages").EnumerateArray().Last().GetProperty("content");
            _requestTimes[
                last.ValueKind == JsonValueKind.String ? last.GetString()! : last[0].GetProperty("text").GetString()!
            ] = arrived;
        }

        PeakConcurrency = Math.Max(PeakConcurrency, Interlocked.Increment(ref _activeRequests));
        context.Response.ContentType = "text/event-stream";
        await Rig.PauseAsync(FirstChunkDelay, context.RequestAborted);
        // Varies the duration, so that concurrent conversations do not stay in lockstep.
        var interval = ChunkInterval * (0.75 + Random.Shared.NextDouble() / 2);
        for (var i = 0; i < ChunkCount; i++)
        {
            await context.Response.WriteAsync(
                (i == 0 ? format.Prefix : "")
                    + format.FormatChunk(
                        string.Create(CultureInfo.InvariantCulture, $"{i}:{Stopwatch.GetTimestamp()} ")
                    ),
                context.RequestAborted
            );
            await context.Response.Body.FlushAsync(context.RequestAborted);
            await Rig.PauseAsync(interval, context.RequestAborted);
        }

        await context.Response.WriteAsync(format.Suffix, context.RequestAborted);
        Interlocked.Decrement(ref _activeRequests);
    }

    private static string Chunk(string delta, string finish) =>
        $$"""data: {"id":"x","object":"chat.completion.chunk","created":1,"model":"scripted","choices":[{"index":0,"delta":{{delta}},"finish_reason":{{finish}}}]}"""
        + "\n\n";

    private static string Event(string type, string rest) => $"event: {type}\ndata: {{\"type\":\"{type}\",{rest}}}\n\n";
}
