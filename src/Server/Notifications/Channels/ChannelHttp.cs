using System.Net;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Safety;

namespace Jarvis.Server.Notifications.Channels;

/// <summary>Speaks HTTP with the servers that an administrator named: certificates verify, redirects are not followed, answers have a
/// largest size, and what is refused is told in the other side's words.</summary>
internal sealed class ChannelHttp : IDisposable
{
    private const int LargestAnswer = 64 * 1024;
    private const int LongestWords = 300;
    private const int ShortestSecret = 12;
    private static readonly string[] Sentences = ["errorDescription", "description", "error", "message", "detail"];

    // Without a propagator no trace is written either: paths hold tokens.
    public HttpClient Client { get; } =
        new(
            new SocketsHttpHandler
            {
                ConnectTimeout = TimeSpan.FromSeconds(10),
                PooledConnectionLifetime = TimeSpan.FromMinutes(5),
                AllowAutoRedirect = false,
                UseCookies = false,
                ActivityHeadersPropagator = null,
            }
        )
        {
            Timeout = TimeSpan.FromSeconds(20),
            MaxResponseContentBufferSize = LargestAnswer,
        };

    public void Dispose() => Client.Dispose();

    /// <summary>Posts JSON; <paramref name="secrets"/> are blanked in what the other side says.</summary>
    /// <exception cref="ChannelException">It was not taken.</exception>
    public async Task<(string Said, JsonNode? Json)> SendAsync(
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

    public async Task<(string Said, JsonNode? Json)> SendAsync(
        HttpRequestMessage request,
        IReadOnlyList<string> secrets,
        CancellationToken cancellationToken
    )
    {
        var host = request.RequestUri!.Authority;
        // Many a server repeats the path that it was asked for, and in that lies the secret of a webhook.
        secrets =
        [
            .. secrets,
            .. request.RequestUri.Segments.Select(s => s.Trim('/')).Where(s => s.Length >= ShortestSecret),
        ];
        try
        {
            using var answer = await Client.SendAsync(request, cancellationToken);
            // Whatever it says of its characters: some name ones that nobody knows.
            var text = Encoding.UTF8.GetString(await answer.Content.ReadAsByteArrayAsync(cancellationToken));
            var json = Parsed(text);
            var said = $"HTTP {(int)answer.StatusCode} {Words(json, text, secrets)}".TrimEnd();
            return answer.IsSuccessStatusCode
                ? (said, json)
                : throw new ChannelException($"{host} refused it: {said}", Later(answer));
        }
        catch (HttpRequestException e)
        {
            throw new ChannelException(
                e.HttpRequestError switch
                {
                    HttpRequestError.SecureConnectionError =>
                        $"The certificate of {host} does not verify; if it is of your own authority, install that on this machine.",
                    HttpRequestError.NameResolutionError => $"No server is known by the name in {host}.",
                    HttpRequestError.ConfigurationLimitExceeded =>
                        $"{host} answered with more than {LargestAnswer / 1024} KiB; this is not the server that was meant.",
                    _ => $"{host} cannot be reached: {e.Message}",
                }
            );
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            throw new ChannelException($"{host} did not answer in time.");
        }
    }

    private static TimeSpan? Later(HttpResponseMessage answer) =>
        answer.StatusCode is HttpStatusCode.TooManyRequests or HttpStatusCode.ServiceUnavailable
            ? answer.Headers.RetryAfter?.Delta
            : null;

    private static JsonNode? Parsed(string text)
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

    /// <summary>What a person would read of an answer: the sentence in its JSON, else the beginning of the text.</summary>
    private static string Words(JsonNode? json, string text, IReadOnlyList<string> secrets)
    {
        var said = json is JsonObject fields
            ? Sentences.Select(n => fields[n]).OfType<JsonValue>().FirstOrDefault()?.ToString() ?? ""
            : text;
        return PlainText.Shown(new SecretRedactor(secrets).Redact(said.Trim().ReplaceLineEndings(" ")), LongestWords);
    }
}
