using System.Collections.Concurrent;
using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Threading.Channels;
using Jarvis.Integrations.LanguageModels;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;

namespace Jarvis.Server.Tests.Assistant.Chat;

/// <summary>A content block of a scripted response.</summary>
internal abstract record LlmBlock
{
    public sealed record Output(string Text) : LlmBlock;

    public sealed record Thinking(string Text, string Signature) : LlmBlock;

    public sealed record RedactedThinking(string Data) : LlmBlock;

    public sealed record ToolCall(string Id, string Name, string Arguments) : LlmBlock;
}

/// <summary>The scripted response to one request.</summary>
internal sealed record LlmReply(params LlmBlock[] Blocks)
{
    /// <summary>The vendor's stop reason. If null, it is derived from the blocks.</summary>
    public string? StopReason { get; init; }

    public int Status { get; init; } = 200;

    public string? RetryAfter { get; init; }

    /// <summary>The message of an error response.</summary>
    public string ErrorMessage { get; init; } = "scripted";

    /// <summary>The whole body of an error, for servers with their own format.</summary>
    public string? ErrorBody { get; init; }

    /// <summary>The number of bytes after which the connection is aborted or the stream ends cleanly.</summary>
    public int? CutAt { get; init; }

    public bool EndsCleanly { get; init; }

    /// <summary>The stream pauses after this text until <see cref="Resume"/> is completed.</summary>
    public string? PauseAfter { get; init; }

    public TaskCompletionSource Resume { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Flushes each byte separately.</summary>
    public bool SendsSingleBytes { get; init; }

    /// <summary>A raw body to send instead of the generated stream.</summary>
    public string? RawStream { get; init; }

    public string ContentType { get; init; } = "text/event-stream";

    /// <summary>Omits the token usage, as some servers do.</summary>
    public bool OmitsUsage { get; init; }
}

/// <summary>A request that the fake received, whether accepted or rejected.</summary>
internal sealed record LlmRequest(string Path, string Text, JsonObject Body, DateTimeOffset At)
{
    /// <summary>The authentication and API version headers.</summary>
    public string AuthHeaders { get; init; } = "";

    public IReadOnlyList<string> HeaderNames { get; init; } = [];

    private IEnumerable<JsonNode> Messages => (Body["messages"] as JsonArray ?? []).OfType<JsonNode>();

    /// <summary>Everything sent to the model except its own earlier messages.</summary>
    public string PromptText =>
        string.Concat(
            Body.Where(p => p.Key != "messages")
                .Select(p => p.Value?.ToJsonString())
                .Concat(Messages.Where(m => $"{m["role"]}" != "assistant").Select(m => m.ToJsonString()))
        );

    /// <summary>The messages after the model's last one.</summary>
    public string NewMessages =>
        string.Concat(
            Messages.Reverse().TakeWhile(m => $"{m["role"]}" != "assistant").Reverse().Select(m => m.ToJsonString())
        );
}

/// <summary>
/// A scripted fake of the APIs of Anthropic, OpenAI and Gemini on loopback. It validates requests as strictly as the real APIs.
/// </summary>
internal sealed class FakeLlm : IAsyncDisposable
{
    public const string Key = "sk-test-0123456789-very-secret";
    private const int MaxRequestBytes = 32 * 1024 * 1024;

    // The SDKs escape more characters than JSON requires, which would hide text from assertions.
    private static readonly JsonSerializerOptions Unescaped = new()
    {
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    private readonly WebApplication _app;
    private readonly TimeProvider _time;
    private readonly LlmRequestValidator _rules = new();
    private readonly Lazy<TestFolder> _keyFolder = new(() => new TestFolder());
    private readonly Channel<LlmRequest> _arrived = Channel.CreateUnbounded<LlmRequest>();

    private FakeLlm(TimeProvider time)
    {
        _time = time;
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.UseUrls("http://127.0.0.1:0");
        builder.WebHost.ConfigureKestrel(o => o.Limits.MaxRequestBodySize = null);
        _app = builder.Build();
        _app.MapPost("/v1/messages", c => HandleAsync(c, ModelApi.Messages));
        _app.MapPost("/v1/chat/completions", c => HandleAsync(c, ModelApi.ChatCompletions));
        _app.MapPost("/v1/responses", c => HandleAsync(c, ModelApi.Responses));
        _app.MapPost("/v1beta/models/{model}:streamGenerateContent", c => HandleAsync(c, ModelApi.Gemini));
        _app.MapGet("/v1beta/models", c => ListAsync(c, ModelList));
        _app.MapPost("/api/show", c => ListAsync(c, ModelDetails));
        _app.MapGet("/v1/models", c => ListAsync(c, ModelList));
        _app.MapGet("/api/ps", c => ListAsync(c, LoadedModels));
    }

    /// <summary>The responses, in order. A request after the last one is rejected.</summary>
    public ConcurrentQueue<LlmReply> Script { get; } = new();

    /// <summary>Creates the response when the script is empty.</summary>
    public Func<LlmRequest, LlmReply>? Fallback { get; set; }

    /// <summary>The body of <c>GET /v1/models</c>; 404 while null.</summary>
    public string? ModelList { get; set; }

    /// <summary>The body of Ollama's <c>GET /api/ps</c>; 404 while null.</summary>
    public string? LoadedModels { get; set; }

    /// <summary>The body of Ollama's <c>POST /api/show</c>; 404 while null.</summary>
    public string? ModelDetails { get; set; }

    /// <summary>If set, the key can reach several Anthropic workspaces, and requests must name this one.</summary>
    public string? Workspace { get; set; }

    /// <summary>Every chat request, including rejected ones.</summary>
    public ConcurrentQueue<LlmRequest> Requests { get; } = new();

    public Uri Address => new(_app.Urls.Single());

    public static async Task<FakeLlm> StartAsync(TimeProvider? time = null)
    {
        var fake = new FakeLlm(time ?? TimeProvider.System);
        await fake._app.StartAsync(TestContext.Current.CancellationToken);
        return fake;
    }

    public void Add(params ReadOnlySpan<LlmReply> replies)
    {
        foreach (var reply in replies)
        {
            Script.Enqueue(reply);
        }
    }

    /// <summary>Returns the path of a file with <see cref="Key"/>, which is deleted when the fake is disposed.</summary>
    public async Task<string> WriteKeyFileAsync()
    {
        var path = _keyFolder.Value.File("key");
        await File.WriteAllTextAsync(path, Key, TestContext.Current.CancellationToken);
        return path;
    }

    /// <summary>Waits for the next request.</summary>
    public Task<LlmRequest> WaitForRequestAsync() =>
        _arrived
            .Reader.ReadAsync(TestContext.Current.CancellationToken)
            .AsTask()
            .WaitAsync(TestTimeout.Hang, TestContext.Current.CancellationToken);

    public async ValueTask DisposeAsync()
    {
        foreach (var reply in Script)
        {
            reply.Resume.TrySetResult();
        }

        await _app.StopAsync(new CancellationToken(canceled: true));
        await _app.DisposeAsync();
        if (_keyFolder.IsValueCreated && Directory.Exists(_keyFolder.Value.Path))
        {
            _keyFolder.Value.Dispose();
        }
    }

    private async Task HandleAsync(HttpContext context, ModelApi api)
    {
        var (text, length) = await ReadAsync(context.Request);
        if (length > MaxRequestBytes)
        {
            await RefuseAsync(context, 413, "request_too_large", "Request exceeds the maximum size");
            return;
        }

        var body = JsonNode.Parse(text) as JsonObject ?? [];
        var request = new LlmRequest(context.Request.Path, body.ToJsonString(Unescaped), body, _time.GetUtcNow())
        {
            HeaderNames =
            [
                .. context.Request.Headers.Keys.Select(name => name.ToLowerInvariant()).Order(StringComparer.Ordinal),
            ],
            AuthHeaders = string.Join(
                '\n',
                context
                    .Request.Headers.Select(h => $"{h.Key.ToLowerInvariant()}: {h.Value}")
                    .Where(h => h.Split('-', ':') is ["anthropic" or "authorization", ..] or ["x", "api", ..])
                    .Order(StringComparer.Ordinal)
            ),
        };
        Requests.Enqueue(request);
        _arrived.Writer.TryWrite(request);
        if (api is ModelApi.Gemini && !HasKey(context.Request))
        {
            context.Response.StatusCode = 400;
            await context.Response.WriteAsync(FakeGeminiApi.InvalidKey);
        }
        else if (!HasKey(context.Request))
        {
            await RefuseAsync(
                context,
                401,
                "authentication_error",
                $"invalid x-api-key {context.Request.Headers.Authorization}"
            );
        }
        else if (Validate(api, request, context.Request.Headers) is { } error)
        {
            await RefuseAsync(context, 400, "invalid_request_error", error);
        }
        else if ((Script.TryDequeue(out var next) ? next : Fallback?.Invoke(request)) is not { } reply)
        {
            await RefuseAsync(context, 400, "invalid_request_error", "the script is at its end");
        }
        else if (reply.ErrorBody is { } errorBody)
        {
            context.Response.StatusCode = reply.Status;
            await context.Response.WriteAsync(errorBody);
        }
        else if (reply.Status != 200)
        {
            if (reply.RetryAfter is { } after)
            {
                context.Response.Headers.RetryAfter = after;
            }

            await RefuseAsync(
                context,
                reply.Status,
                reply.Status == 529 ? "overloaded_error" : "api_error",
                reply.ErrorMessage
            );
        }
        else
        {
            if (body["messages"] is not null)
            {
                _rules.RecordReply(reply, body);
            }

            await StreamAsync(context, LlmStreamEncoder.Encode(reply, api, $"{body["model"]}"), reply);
        }
    }

    private string? Validate(ModelApi api, LlmRequest request, IHeaderDictionary headers) =>
        api switch
        {
            ModelApi.Messages when headers["anthropic-workspace-id"].FirstOrDefault() != Workspace =>
                "anthropic-workspace-id is required for this key.",
            ModelApi.Messages => _rules.ValidateAnthropic(request.Body, headers),
            ModelApi.Responses => FakeResponsesApi.Validate(request.Body),
            ModelApi.Gemini => FakeGeminiApi.Validate(request),
            _ => LlmRequestValidator.ValidateOpenAi(request.Body),
        };

    private static bool HasKey(HttpRequest request) =>
        request.Path.StartsWithSegments("/v1beta", StringComparison.Ordinal)
            ? request.Headers["x-goog-api-key"] == Key
            : request.Headers.Authorization == $"Bearer {Key}" || request.Headers["x-api-key"] == Key;

    private static Task ListAsync(HttpContext context, string? body)
    {
        if (body is null)
        {
            return RefuseAsync(context, 404, "not_found_error", "Not found");
        }

        if (!HasKey(context.Request))
        {
            return RefuseAsync(context, 401, "authentication_error", "invalid key");
        }

        context.Response.ContentType = "application/json";
        return context.Response.WriteAsync(body);
    }

    private static async Task StreamAsync(HttpContext context, byte[] bytes, LlmReply reply)
    {
        context.Response.ContentType = reply.ContentType;
        await context.Response.StartAsync();
        var end = Math.Min(reply.CutAt ?? bytes.Length, bytes.Length);
        var pause = reply.PauseAfter is { } mark
            ? Encoding.UTF8.GetString(bytes).IndexOf(mark, StringComparison.Ordinal) + mark.Length
            : -1;
        if (reply.SendsSingleBytes)
        {
            for (var i = 0; i < end; i++)
            {
                await context.Response.Body.WriteAsync(bytes.AsMemory(i, 1));
                await context.Response.Body.FlushAsync();
            }
        }
        else if (pause >= 0)
        {
            await context.Response.Body.WriteAsync(bytes.AsMemory(0, pause));
            await context.Response.Body.FlushAsync();
            using var abortRegistration = context.RequestAborted.Register(() => reply.Resume.TrySetResult());
            await reply.Resume.Task;
            if (!context.RequestAborted.IsCancellationRequested)
            {
                await context.Response.Body.WriteAsync(bytes.AsMemory(pause, end - pause));
            }
        }
        else
        {
            await context.Response.Body.WriteAsync(bytes.AsMemory(0, end));
            await context.Response.Body.FlushAsync();
        }

        if (reply.CutAt is not null && !reply.EndsCleanly)
        {
            context.Abort();
        }
    }

    private static async Task<(string Text, long Length)> ReadAsync(HttpRequest request)
    {
        using var memory = new MemoryStream();
        await request.Body.CopyToAsync(memory);
        return (Encoding.UTF8.GetString(memory.ToArray()), memory.Length);
    }

    private static Task RefuseAsync(HttpContext context, int status, string type, string message)
    {
        context.Response.StatusCode = status;
        context.Response.ContentType = "application/json";
        return context.Response.WriteAsync(
            new JsonObject
            {
                ["type"] = "error",
                ["error"] = new JsonObject { ["type"] = type, ["message"] = message },
            }.ToJsonString()
        );
    }
}
