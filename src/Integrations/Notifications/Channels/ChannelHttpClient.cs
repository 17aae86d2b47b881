using System.Net;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Integrations.Notifications;

/// <summary>
/// The HTTP client for the servers that an administrator configured. It verifies certificates, does not follow
/// redirects, limits the response size, and includes the server's response in errors.
/// </summary>
internal sealed class ChannelHttpClient(IHttpClientFactory httpClients) : IDisposable
{
    private const int MaxResponseBytes = 64 * 1024;
    private const int MaxDetailLength = 300;
    private const int MinSecretLength = 12;
    private static readonly string[] DetailProperties =
    [
        "errorDescription",
        "description",
        "error",
        "message",
        "detail",
    ];

    public HttpClient Client { get; } = httpClients.CreateClient(nameof(ChannelHttpClient));

    /// <summary>Registers the named HTTP client that this class uses.</summary>
    public static void AddHttpClient(IServiceCollection services) =>
        services
            .AddNamedHttpClient(nameof(ChannelHttpClient), _ => CreateHandler())
            .LimitResponses(TimeSpan.FromSeconds(20), MaxResponseBytes);

    /// <summary>A handler for URLs that contain a secret. It does not trace requests, and follows no redirects.</summary>
    public static SocketsHttpHandler CreateHandler() =>
        new()
        {
            ConnectTimeout = TimeSpan.FromSeconds(10),
            PooledConnectionLifetime = TimeSpan.FromMinutes(5),
            AllowAutoRedirect = false,
            UseCookies = false,
            // No propagator also means no tracing, which would record the tokens in request paths.
            ActivityHeadersPropagator = null,
        };

    public void Dispose() => Client.Dispose();

    /// <summary>Sends JSON. <paramref name="secrets"/> are redacted from the response.</summary>
    /// <exception cref="ChannelException">The server did not accept the request.</exception>
    public async Task<(string Response, JsonNode? Json)> SendAsync(
        HttpMethod method,
        Uri address,
        JsonNode body,
        IEnumerable<KeyValuePair<string, string>> headers,
        IReadOnlyList<string> secrets,
        CancellationToken cancellationToken
    )
    {
        using var request = new HttpRequestMessage(method, address)
        {
            Content = new StringContent(body.ToJsonString(), Encoding.UTF8, "application/json"),
        };
        foreach (var (name, value) in headers)
        {
            request.Headers.TryAddWithoutValidation(name, value);
        }

        return await SendAsync(request, secrets, cancellationToken);
    }

    public Task<(string Response, JsonNode? Json)> SendAsync(
        HttpRequestMessage request,
        IReadOnlyList<string> secrets,
        CancellationToken cancellationToken
    ) => SendAsync(request, secrets, static _ => null, cancellationToken);

    /// <summary>
    /// <paramref name="describeFailure"/> returns the error for a status code that has its own meaning in the service,
    /// and otherwise null.
    /// </summary>
    public async Task<(string Response, JsonNode? Json)> SendAsync(
        HttpRequestMessage request,
        IReadOnlyList<string> secrets,
        Func<HttpStatusCode, string?> describeFailure,
        CancellationToken cancellationToken
    )
    {
        var host = request.RequestUri!.Authority;
        // Many servers echo the request path, which contains the webhook's secret.
        secrets =
        [
            .. secrets,
            .. request.RequestUri.Segments.Select(s => s.Trim('/')).Where(s => s.Length >= MinSecretLength),
        ];
        try
        {
            using var response = await Client.SendAsync(request, cancellationToken);
            if (describeFailure(response.StatusCode) is { } failure)
            {
                throw new ChannelException(failure);
            }

            // Ignore the declared charset, because some servers declare an unknown one.
            var text = Encoding.UTF8.GetString(await response.Content.ReadAsByteArrayAsync(cancellationToken));
            var json = TryParseJson(text);
            var summary = $"HTTP {(int)response.StatusCode} {GetDetail(json, text, secrets)}".TrimEnd();
            return response.IsSuccessStatusCode
                ? (summary, json)
                : throw new ChannelException($"{host} rejected the message: {summary}", GetRetryAfter(response));
        }
        catch (HttpRequestException e)
        {
            throw new ChannelException(
                e.HttpRequestError switch
                {
                    HttpRequestError.SecureConnectionError =>
                        $"Cannot verify the certificate of {host}. If it is issued by your own CA, install the CA "
                            + $"certificate on the Jarvis server.",
                    HttpRequestError.NameResolutionError => $"Cannot resolve the host name {host}.",
                    HttpRequestError.ConfigurationLimitExceeded =>
                        $"The response from {host} is larger than {MaxResponseBytes / 1024} KiB. Check that the address is correct.",
                    _ => $"Cannot reach {host}: {e.Message}",
                }
            );
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            throw new ChannelException($"The request to {host} timed out.");
        }
    }

    private static TimeSpan? GetRetryAfter(HttpResponseMessage response) =>
        response.StatusCode is HttpStatusCode.TooManyRequests or HttpStatusCode.ServiceUnavailable
            ? response.Headers.RetryAfter?.Delta
            : null;

    private static JsonNode? TryParseJson(string text)
    {
        try
        {
            return JsonNode.Parse(text, documentOptions: new() { AllowDuplicateProperties = false });
        }
        catch (JsonException)
        {
            return null;
        }
    }

    /// <summary>
    /// Extracts the readable part of a response: the message in its JSON, or else the start of its text.
    /// </summary>
    private static string GetDetail(JsonNode? json, string text, IReadOnlyList<string> secrets)
    {
        var detail = json is JsonObject fields
            ? DetailProperties.Select(n => fields[n]).OfType<JsonValue>().FirstOrDefault()?.ToString() ?? ""
            : text;
        return PlainText.Shown(
            new SecretRedactor(secrets).Redact(detail.Trim().ReplaceLineEndings(" ")),
            MaxDetailLength
        );
    }
}
