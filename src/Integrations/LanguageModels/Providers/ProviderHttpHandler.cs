using System.Net;
using System.Text;
using System.Text.Json;
using Jarvis.Platform.Core;
using Microsoft.Extensions.Options;

namespace Jarvis.Integrations.LanguageModels;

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

    public ProviderErrors Errors { get; } = new(provider, getKeyLocation);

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
                var body = await ReadErrorAsync(response, cancellationToken);
                throw Errors.FromResponse(request, (int)response.StatusCode, body, GetRetryAfter(response));
            }
        }

        if (request.Method == HttpMethod.Post && response.Content.Headers.ContentType?.MediaType is "text/html")
        {
            response.Dispose();
            throw new ProviderException(
                provider,
                ProviderErrorKind.Down,
                $"{request.RequestUri?.Authority} answered with a web page instead of a model's response. "
                    + $"Check the address of {provider}."
            );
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

    private static TimeSpan? GetRetryAfter(HttpResponseMessage response) =>
        response.Headers.RetryAfter switch
        {
            { Delta: { } delta } => delta,
            { Date: { } date } when response.Headers.Date is { } now => date > now ? date - now : TimeSpan.Zero,
            _ => null,
        };

    private static async Task<JsonElement> ReadErrorAsync(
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
            return ProviderJson.TryParse(Encoding.UTF8.GetString(buffer, 0, length));
        }
        catch (Exception e) when (e is IOException or HttpRequestException or InvalidOperationException)
        {
            return default;
        }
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
