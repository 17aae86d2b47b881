using System.Security.Cryptography;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;
using Jarvis.Safety;
using Microsoft.AspNetCore.Http.Extensions;
using Microsoft.AspNetCore.Http.Metadata;

namespace Jarvis.Gate.Hosting;

/// <summary>
/// Runs a write once for each <c>Idempotency-Key</c> of an account, and answers a repeat with the first response. A
/// refused request does not use up its key. Responses can contain new secrets, so they are kept only in memory.
/// </summary>
internal sealed class IdempotencyMiddleware(RequestDelegate next, TimeProvider time)
{
    [Limit("Characters in an `Idempotency-Key`")]
    private const int MaxKeyLength = 100;
    private const int MaxEntries = 10_000;
    private const int MaxTotalBytes = 16 * 1024 * 1024;
    private static readonly TimeSpan Lifetime = TimeSpan.FromDays(1);

    private readonly Lock _lock = new();
    private readonly OrderedDictionary<(Guid? Account, string User, string Key), Entry> _entries = [];
    private long _totalBytes;

    /// <summary>Returns the request's key, which is null without the header, or the reason why it is invalid.</summary>
    public static Result<string?, string> ReadKey(HttpRequest request) =>
        request.Headers["Idempotency-Key"].ToString() switch
        {
            "" => new(value: null),
            { Length: > MaxKeyLength } => new(error: $"Idempotency-Key must have at most {MaxKeyLength} characters."),
            var key => new(value: key),
        };

    public async Task InvokeAsync(HttpContext context)
    {
        var (key, error) = WriteRoutes.Find(context) is null ? new(value: null) : ReadKey(context.Request);
        if (error is not null)
        {
            await ApiError.BadRequest("BAD_REQUEST", error).ToProblem().ExecuteAsync(context);
            return;
        }

        if (key is null || CurrentUser.From(context.User) is not { } user)
        {
            await next(context);
            return;
        }

        var id = (user.AccountId, user.Name, key);
        var entry = new Entry(await HashAsync(context.Request), time.GetTimestamp());
        var first = GetOrAdd(id, entry);
        if (first != entry)
        {
            await ReplayAsync(context, first.RequestHash == entry.RequestHash ? first : null);
            return;
        }

        StoredResponse? response = null;
        try
        {
            response = await RunAsync(context);
        }
        finally
        {
            Complete(id, entry, response);
        }

        if (response.Body?.Length > 0)
        {
            await context.Response.Body.WriteAsync(response.Body, context.RequestAborted);
        }
    }

    /// <summary><see cref="RequestBodyMiddleware"/> has buffered a JSON body. An upload counts by its length.</summary>
    private static async Task<string> HashAsync(HttpRequest request)
    {
        byte[] content = [];
        if (request.Body is MemoryStream body)
        {
            content = await SHA256.HashDataAsync(body, request.HttpContext.RequestAborted);
            body.Position = 0;
        }

        var length = request.HasJsonContentType() ? null : request.ContentLength;
        var version = request.Headers.IfMatch;
        return $"{request.Method} {request.GetEncodedPathAndQuery()} {version} {length} {Convert.ToHexString(content)}";
    }

    private static bool IsStreamed(HttpContext context) =>
        context.Request.Headers.Accept.ToString().Contains("text/event-stream", StringComparison.OrdinalIgnoreCase)
        || context
            .GetEndpoint()!
            .Metadata.GetOrderedMetadata<IProducesResponseTypeMetadata>()
            .Any(response => response.Type == typeof(Stream));

    private static async Task ReplayAsync(HttpContext context, Entry? first)
    {
        var response = first is null ? null : await first.Response.Task.WaitAsync(context.RequestAborted);
        if (response?.Body is null)
        {
            var reason = first is null
                ? "This idempotency key was already used for a different request."
                : "This request was already sent, and its response is not available. Check whether it had an effect.";
            await ApiError.Conflict("DENY_REPLAY", reason).ToProblem().ExecuteAsync(context);
            return;
        }

        context.Response.StatusCode = response.Status;
        context.Response.ContentType = response.ContentType;
        context.Response.Headers.Location = response.Location;
        context.Response.Headers.ETag = response.ETag;
        if (response.Body.Length > 0)
        {
            await context.Response.Body.WriteAsync(response.Body, context.RequestAborted);
        }
    }

    private async Task<StoredResponse> RunAsync(HttpContext context)
    {
        var response = context.Response;
        if (IsStreamed(context))
        {
            await next(context);
            return new(response.StatusCode, null, null, null);
        }

        var (stream, aborted) = (response.Body, context.RequestAborted);
        using var buffer = new MemoryStream();
        // A write that a disconnect cancels halfway would have an effect, but no response for the retry.
        (response.Body, context.RequestAborted) = (buffer, CancellationToken.None);
        try
        {
            await next(context);
            await response.BodyWriter.FlushAsync(CancellationToken.None);
        }
        finally
        {
            (response.Body, context.RequestAborted) = (stream, aborted);
        }

        return new(response.StatusCode, response.ContentType, response.Headers.Location, buffer.ToArray())
        {
            ETag = response.Headers.ETag,
        };
    }

    private Entry GetOrAdd((Guid?, string, string) id, Entry entry)
    {
        lock (_lock)
        {
            while (_entries.Count > 0 && ShouldEvict(_entries.GetAt(0).Value))
            {
                _totalBytes -= _entries.GetAt(0).Value.Size;
                _entries.RemoveAt(0);
            }

            return _entries.TryAdd(id, entry) ? entry : _entries[id];
        }

        bool ShouldEvict(Entry oldest) =>
            _entries.Count >= MaxEntries
            || _totalBytes > MaxTotalBytes
            || time.GetElapsedTime(oldest.StartedAt) > Lifetime;
    }

    private void Complete((Guid?, string, string) id, Entry entry, StoredResponse? response)
    {
        lock (_lock)
        {
            var isKept = _entries.TryGetValue(id, out var current) && current == entry;
            if (isKept && response?.Status < StatusCodes.Status400BadRequest)
            {
                entry.Size = response.Body?.Length ?? 0;
                _totalBytes += entry.Size;
            }
            else if (isKept)
            {
                _entries.Remove(id);
            }
        }

        entry.Response.SetResult(response);
    }

    /// <summary>The body is null if it was streamed.</summary>
    private sealed record StoredResponse(int Status, string? ContentType, string? Location, byte[]? Body)
    {
        public string? ETag { get; init; }
    }

    private sealed class Entry(string requestHash, long startedAt)
    {
        public string RequestHash => requestHash;
        public long StartedAt => startedAt;
        public int Size { get; set; }

        /// <summary>Null if the handler has thrown an exception.</summary>
        public TaskCompletionSource<StoredResponse?> Response { get; } =
            new(TaskCreationOptions.RunContinuationsAsynchronously);
    }
}
