using System.Net;
using System.Text.Json;
using Jarvis.Server.Platform.Formatting;
using Jarvis.Server.Platform.Http;
using Microsoft.Extensions.Options;
using static Jarvis.Server.LanguageModels.Providers.JsonFields;

namespace Jarvis.Server.LanguageModels.Providers;

/// <summary>
/// The HTTP handler for a provider. It always verifies certificates, never follows redirects, limits the response size,
/// and turns failures into readable errors before the SDK parses the response.
/// </summary>
internal sealed class ProviderHttpHandler(string provider, Func<string> getKeyLocation, HttpMessageHandler inner)
    : DelegatingHandler(inner)
{
    [Limit("Size of a model server's response")]
    private const int MaxResponseBytes = 16 * 1024 * 1024;
    private const int MaxErrorBytes = 64 * 1024;
    private const int MaxErrorTextLength = 300;

    /// <summary>Registers the connection pool that all providers share.</summary>
    public static void AddHttpClient(IServiceCollection services) =>
        services.AddNamedHttpClient(nameof(ProviderHttpHandler), s => new()
            {
                ConnectTimeout = TimeSpan.FromSeconds(
                    s.GetRequiredService<IOptions<AgentOptions>>().Value.ConnectSeconds
                ),
                PooledConnectionLifetime = TimeSpan.FromMinutes(5),
                AllowAutoRedirect = false,
                UseCookies = false,
                AutomaticDecompression = DecompressionMethods.All,
                ActivityHeadersPropagator = null,
            });

    public static ProviderHttpHandler Create(
        string provider,
        Func<string> getKeyLocation,
        IHttpMessageHandlerFactory httpHandlers
    ) => new(provider, getKeyLocation, httpHandlers.CreateHandler(nameof(ProviderHttpHandler)));

    protected override async Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request,
        CancellationToken cancellationToken
    )
    {
        HttpResponseMessage response;
        try
        {
            response = await base.SendAsync(request, cancellationToken);
        }
        catch (OperationCanceledException e) when (e.InnerException is TimeoutException)
        {
            throw new ProviderException(
                provider,
                ProviderErrorKind.Down,
                $"{provider} cannot be reached: {request.RequestUri?.Authority} did not accept a connection "
                    + $"in time (Agent:ConnectSeconds)."
            );
        }
        catch (HttpRequestException e)
        {
            throw new ProviderException(
                provider,
                ProviderErrorKind.Down,
                e.HttpRequestError == HttpRequestError.SecureConnectionError
                    ? $"Cannot connect securely to {provider}: the TLS certificate of "
                        + $"{request.RequestUri?.Authority} could not be verified."
                    : $"{provider} cannot be reached at {request.RequestUri?.Authority}: {e.Message}"
            );
        }

        if (!response.IsSuccessStatusCode)
        {
            using (response)
            {
                throw await CreateErrorAsync(request, response, cancellationToken);
            }
        }

        var bounded = new StreamContent(
            new BoundedStream(provider, MaxResponseBytes, await response.Content.ReadAsStreamAsync(cancellationToken))
        );
        foreach (var (name, values) in response.Content.Headers)
        {
            bounded.Headers.TryAddWithoutValidation(name, values);
        }

        response.Content = bounded;
        return response;
    }

    private async Task<ProviderException> CreateErrorAsync(
        HttpRequestMessage request,
        HttpResponseMessage response,
        CancellationToken cancellationToken
    )
    {
        var status = (int)response.StatusCode;
        if (status is 401)
        {
            return new(
                provider,
                ProviderErrorKind.Key,
                $"{provider} rejected the API key (HTTP {status}). "
                    + $"Check that the key in {getKeyLocation()} is complete, still valid and allowed to use this model.",
                status
            );
        }

        var detail = await ReadErrorDetailAsync(request, response, cancellationToken);
        var (kind, text) = status switch
        {
            402 => (ProviderErrorKind.Key, $"{provider} has no credit left for this key (HTTP 402){detail}"),
            // OpenRouter also answers 403 when its moderation flags a message.
            403 => (
                ProviderErrorKind.Key,
                $"{provider} denied access with the key in {getKeyLocation()} (HTTP 403){detail}"
            ),
            503 when detail.Contains("Loading model", StringComparison.OrdinalIgnoreCase) => (
                ProviderErrorKind.Busy,
                $"{provider} is still loading the model (HTTP 503). Try again in a minute."
            ),
            429 => (ProviderErrorKind.Busy, $"{provider} rate-limited the request (HTTP 429){detail}"),
            529 or 503 => (ProviderErrorKind.Busy, $"{provider} is overloaded (HTTP {status}){detail}"),
            408 or >= 500 => (ProviderErrorKind.Down, $"{provider} had a server error (HTTP {status}){detail}"),
            >= 300 and < 400 => (
                ProviderErrorKind.Refused,
                $"{provider} responded with a redirect (HTTP {status}), which is not followed. "
                    + $"Configure the redirect target as the address."
            ),
            404 => (
                ProviderErrorKind.Refused,
                $"{provider} did not find the model or the address, which for most servers ends in /v1 (HTTP 404){detail}"
            ),
            _ => (ProviderErrorKind.Refused, $"{provider} rejected the request (HTTP {status}){detail}"),
        };
        return new(provider, kind, text, status, GetRetryAfter(response));
    }

    private static TimeSpan? GetRetryAfter(HttpResponseMessage response) =>
        response.Headers.RetryAfter switch
        {
            { Delta: { } delta } => delta,
            { Date: { } date } when response.Headers.Date is { } now => date > now ? date - now : TimeSpan.Zero,
            _ => null,
        };

    /// <summary>
    /// Returns the provider's error text as a sentence ending: truncated, on one line and with the API key removed.
    /// </summary>
    private static async Task<string> ReadErrorDetailAsync(
        HttpRequestMessage request,
        HttpResponseMessage response,
        CancellationToken cancellationToken
    )
    {
        try
        {
            await using var stream = await response.Content.ReadAsStreamAsync(cancellationToken);
            var buffer = new byte[MaxErrorBytes];
            var length = await stream.ReadAtLeastAsync(
                buffer,
                MaxErrorBytes,
                throwOnEndOfStream: false,
                cancellationToken
            );
            using var document = JsonDocument.Parse(buffer.AsMemory(0, length));
            var text = FindErrorText(document.RootElement);
            if (string.IsNullOrWhiteSpace(text))
            {
                return ".";
            }

            if (request.Headers.Authorization?.Parameter is { Length: > 0 } secret)
            {
                text = text.Replace(secret, "…", StringComparison.Ordinal);
            }

            text = string.Concat(text.Select(c => char.IsControl(c) ? ' ' : c));
            return $": {ShortText.Truncate(text, MaxErrorTextLength)}";
        }
        catch (Exception e)
            when (e is JsonException or IOException or HttpRequestException or InvalidOperationException)
        {
            return ".";
        }
    }

    private static string? FindErrorText(JsonElement body)
    {
        // Gemini wraps its error in an array.
        if (body.ValueKind is JsonValueKind.Array && body.GetArrayLength() > 0)
        {
            body = body[0];
        }

        var error = GetField(body, "error"u8);
        JsonElement[] candidates =
        [
            GetField(error, "message"u8),
            GetField(body, "message"u8),
            GetField(body, "detail"u8),
        ];
        return GetText(body, "error"u8)
            ?? candidates.Select(candidate => candidate.ToString()).FirstOrDefault(text => text.Length > 0);
    }

    /// <summary>Limits the response size, and names the provider in the error if the response is interrupted.</summary>
    private sealed class BoundedStream(string provider, long maxBytes, Stream inner) : AsyncReadOnlyStream(inner)
    {
        private long _remaining = maxBytes;

        public override async ValueTask<int> ReadAsync(
            Memory<byte> buffer,
            CancellationToken cancellationToken = default
        )
        {
            try
            {
                return Count(await Inner.ReadAsync(buffer, cancellationToken));
            }
            catch (Exception e) when (e is IOException or HttpRequestException)
            {
                throw new ProviderException(
                    provider,
                    ProviderErrorKind.Cut,
                    $"{provider}'s response was interrupted: the connection was lost."
                );
            }
        }

        private int Count(int read) =>
            (_remaining -= read) >= 0
                ? read
                : throw new ProviderException(
                    provider,
                    ProviderErrorKind.Refused,
                    $"{provider}'s response exceeded {MaxResponseBytes / (1024 * 1024)} MiB and was aborted."
                );
    }
}
