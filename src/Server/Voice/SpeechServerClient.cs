using System.Net;
using System.Text;
using System.Text.Json.Nodes;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Platform.Core;

namespace Jarvis.Server.Voice;

/// <summary>One form of a request. Servers and versions that do the same job differ in path and body.</summary>
internal sealed record SpeechRequest(string Path, Func<HttpContent> CreateContent)
{
    /// <summary>The status with which a server rejects this form although it has the path.</summary>
    public HttpStatusCode? RejectedWith { get; init; }

    public static SpeechRequest Json(string path, JsonObject body) =>
        new(path, () => new StringContent(body.ToJsonString(), Encoding.UTF8, "application/json"));
}

internal sealed record SpeechResponse(byte[] Body, string? MediaType);

/// <summary>HTTP client for a speech-to-text or text-to-speech server.</summary>
internal sealed partial class SpeechServerClient(
    IHttpClientFactory httpClients,
    Uri address,
    ApiKeySource keySource,
    string model,
    SpendLedger? spendLedger,
    ILogger? log
)
{
    private const int MaxResponseBytes = 16 * 1024 * 1024;

    /// <summary>The index of the request form that last worked, or -1.</summary>
    private volatile int _knownForm = -1;
    private volatile string? _lastError;

    /// <summary>Why the latest request failed. Null before the first request and after a success.</summary>
    public string? LastError => _lastError;

    /// <summary>Whether the latest request succeeded. False before the first request.</summary>
    public bool IsWorking => _knownForm >= 0 && _lastError is null;

    /// <summary>Registers the named HTTP client that this class uses.</summary>
    public static void AddHttpClient(IServiceCollection services) =>
        services
            .AddNamedHttpClient(nameof(SpeechServerClient), _ => new()
                {
                    AllowAutoRedirect = false,
                    UseCookies = false,
                    ConnectTimeout = TimeSpan.FromSeconds(3),
                    PooledConnectionLifetime = TimeSpan.FromMinutes(5),
                })
            .LimitResponses(TimeSpan.FromSeconds(20), MaxResponseBytes);

    /// <summary>Sends the first form that the server supports, within the spending caps. The price is in millionths of a US dollar.</summary>
    /// <exception cref="HttpRequestException">The server cannot be reached, refuses, or would cost too much.</exception>
    /// <exception cref="InvalidDataException"><paramref name="parse"/> rejected the response.</exception>
    public async Task<T> PostAsync<T>(
        IReadOnlyList<SpeechRequest> forms,
        string keyHeader,
        decimal micros,
        Func<SpeechResponse, T> parse,
        CancellationToken cancellationToken
    )
    {
        try
        {
            var result = await SendWithinBudgetAsync(
                micros,
                async () => parse(await SendAnyAsync(forms, keyHeader, cancellationToken)),
                cancellationToken
            );
            _lastError = null;
            return result;
        }
        catch (Exception e)
            when (e is HttpRequestException or InvalidDataException or OperationCanceledException
                && !cancellationToken.IsCancellationRequested
            )
        {
            // A local engine takes over, so nothing else would report the failure.
            if (_lastError != e.Message && log is not null)
            {
                LogFailed(log, address.Authority, e.Message);
            }

            _lastError = e.Message;
            throw;
        }
    }

    private static string? GetAdvice(HttpStatusCode status) =>
        status switch
        {
            HttpStatusCode.Unauthorized or HttpStatusCode.Forbidden => "Check the API key.",
            HttpStatusCode.BadRequest or HttpStatusCode.UnprocessableEntity => "Check the API, model and voice.",
            HttpStatusCode.TooManyRequests => "The API key is over its rate limit or quota.",
            >= HttpStatusCode.InternalServerError => "See that server's log.",
            _ => null,
        };

    private async Task<T> SendWithinBudgetAsync<T>(
        decimal micros,
        Func<Task<T>> send,
        CancellationToken cancellationToken
    )
    {
        if (spendLedger is null || micros == 0)
        {
            return await send();
        }

        try
        {
            return await spendLedger.RunWithFixedCostAsync(
                new(VoiceService.Channel, address.Authority, model),
                (long)Math.Ceiling(micros),
                send,
                cancellationToken
            );
        }
        catch (ProviderException e)
        {
            throw new HttpRequestException(e.Message, e);
        }
    }

    private async Task<SpeechResponse> SendAnyAsync(
        IReadOnlyList<SpeechRequest> forms,
        string keyHeader,
        CancellationToken cancellationToken
    )
    {
        var known = _knownForm;
        foreach (var (index, form) in forms.Index().OrderBy(f => f.Index != known))
        {
            using var response = await SendAsync(form, keyHeader, cancellationToken);
            var status = response.StatusCode;
            if (response.IsSuccessStatusCode)
            {
                _knownForm = index;
                return new(
                    await response.Content.ReadAsByteArrayAsync(cancellationToken),
                    response.Content.Headers.ContentType?.MediaType
                );
            }

            var isUnsupported =
                status is HttpStatusCode.NotFound or HttpStatusCode.MethodNotAllowed
                || status == form.RejectedWith && index != known;
            if (!isUnsupported)
            {
                throw new HttpRequestException(
                    $"{address.Authority} returned HTTP {(int)status}. {GetAdvice(status)}".TrimEnd()
                );
            }
        }

        var paths = string.Join(" or ", forms.Select(f => $"/{f.Path.Split('?')[0]}").Distinct());
        throw new HttpRequestException(
            $"{address.Authority} does not accept POST {paths}. " + "Check the address, API, model and voice."
        );
    }

    private async Task<HttpResponseMessage> SendAsync(
        SpeechRequest form,
        string keyHeader,
        CancellationToken cancellationToken
    )
    {
        var url = new Uri(new Uri(address.AbsoluteUri.TrimEnd('/') + "/"), form.Path);
        using var request = new HttpRequestMessage(HttpMethod.Post, url) { Content = form.CreateContent() };
        if (keySource.IsConfigured)
        {
            var (key, error) = keySource.Read();
            if (key is null)
            {
                throw new HttpRequestException($"Cannot send the request to {address.Authority}: {error}.");
            }

            request.Headers.TryAddWithoutValidation(keyHeader, keyHeader == "Authorization" ? $"Bearer {key}" : key);
        }

        using var http = httpClients.CreateClient(nameof(SpeechServerClient));
        try
        {
            return await http.SendAsync(request, cancellationToken);
        }
        catch (HttpRequestException e)
        {
            var cause = (e.InnerException ?? e).Message.TrimEnd('.');
            throw new HttpRequestException($"The request to {address.Authority} failed: {cause}.", e);
        }
        catch (OperationCanceledException e) when (!cancellationToken.IsCancellationRequested)
        {
            throw new HttpRequestException($"{address.Authority} did not respond in time.", e);
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "The speech server {Server} failed: {Reason}")]
    private static partial void LogFailed(ILogger logger, string server, string reason);
}
