using System.Net;
using System.Text.Json;
using Jarvis.Platform.Core;
using Jarvis.Safety;
using Microsoft.Extensions.Options;

namespace Jarvis.Platform.WebAccess;

/// <summary>Searches the web with a search engine. The query is sent to no other host.</summary>
internal sealed class WebSearchClient(
    PublicWebClient web,
    IOptions<EgressOptions> options,
    IHttpClientFactory httpClients,
    TimeProvider time
)
{
    private const int MaxTitleLength = 200;
    private const int MaxSnippetLength = 400;
    private const string EnableJson = "Enable the json format in the settings.yml of SearXNG (search: formats).";

    /// <summary>Searches, and records the outcome as the engine's status.</summary>
    /// <exception cref="ReadFailedException">The request failed, or the response is invalid.</exception>
    /// <exception cref="UrlRefusedException">The egress rules block the engine.</exception>
    public async Task<IReadOnlyList<WebSearchResult>> SearchAsync(
        SearchEngine engine,
        string searchText,
        CancellationToken cancellationToken
    )
    {
        try
        {
            var results = await QueryAsync(engine, Uri.EscapeDataString(searchText), cancellationToken);
            engine.RecordSuccess();
            return results;
        }
        catch (ReadFailedException e)
        {
            var reason = $"{e.Message} {GetAdvice(engine.Kind, e.HttpStatus)}".TrimEnd();
            engine.RecordFailure(reason);
            throw new ReadFailedException(reason);
        }
    }

    private static string? GetAdvice(SearchEngineKind kind, HttpStatusCode? status) =>
        (kind, status) switch
        {
            (_, HttpStatusCode.NotFound) => "Check the address.",
            (SearchEngineKind.SearXng, HttpStatusCode.Forbidden) => EnableJson,
            (SearchEngineKind.SearXng, HttpStatusCode.TooManyRequests) =>
                "The limiter of SearXNG blocks Jarvis. Add this server's IP address to pass_ip in its limiter.toml.",
            (SearchEngineKind.Brave, HttpStatusCode.TooManyRequests) => "The API key is over its rate limit or quota.",
            (
                SearchEngineKind.Brave,
                HttpStatusCode.Unauthorized
                    or HttpStatusCode.Forbidden
                    or HttpStatusCode.UnprocessableEntity
            ) => "Check the API key.",
            _ => null,
        };

    private async Task<IReadOnlyList<WebSearchResult>> QueryAsync(
        SearchEngine engine,
        string query,
        CancellationToken cancellationToken
    )
    {
        var address = engine.Address;
        using var serviceClient =
            engine.IsEntered && !web.IsListed(address)
                ? PublicWebClient.CreateForService(address, options.Value, httpClients, time)
                : null;
        var client = serviceClient ?? web;
        if (engine.Kind is SearchEngineKind.SearXng)
        {
            return await ReadAsync(
                client,
                $"{address.OriginalString.TrimEnd('/')}/search?format=json&q={query}",
                null,
                static root => root.GetProperty("results").EnumerateArray(),
                "content",
                $"{address.Authority} did not return JSON results. {EnableJson}",
                cancellationToken
            );
        }

        if (engine.Key.Read().Value is not { } key)
        {
            throw new ReadFailedException("Cannot read the search engine's API key (Egress:BraveKeyFile).");
        }

        return await ReadAsync(
            client,
            $"{address.OriginalString}?text_decorations=false&q={query}",
            key,
            GetBraveResults,
            "description",
            $"{address.Authority} did not return results in the Brave Search API format.",
            cancellationToken
        );
    }

    private static async Task<IReadOnlyList<WebSearchResult>> ReadAsync(
        PublicWebClient client,
        string address,
        string? key,
        Func<JsonElement, IEnumerable<JsonElement>> getResults,
        string snippetProperty,
        string formatError,
        CancellationToken cancellationToken
    )
    {
        using var response = await client.GetWithoutRedirectsAsync(UrlPolicy.Read(address), key, cancellationToken);
        await using var content = await PublicWebClient.ReadBodyAsync(response, cancellationToken);
        try
        {
            using var json = await JsonDocument.ParseAsync(content, cancellationToken: cancellationToken);
            return
            [
                .. from row in getResults(json.RootElement)
                where
                    Uri.TryCreate(GetString(row, "url"), UriKind.Absolute, out var url)
                    && url.Scheme is "https" or "http"
                select new WebSearchResult(
                    ShortText.Truncate(GetString(row, "title"), MaxTitleLength),
                    new Uri(GetString(row, "url")).AbsoluteUri,
                    ShortText.Truncate(GetString(row, snippetProperty), MaxSnippetLength)
                ),
            ];
        }
        catch (Exception e) when (e is JsonException or KeyNotFoundException or InvalidOperationException)
        {
            throw new ReadFailedException(formatError);
        }
    }

    // Brave omits the web section if there are no results.
    private static IEnumerable<JsonElement> GetBraveResults(JsonElement root)
    {
        if (root.TryGetProperty("web", out var web))
        {
            return [.. web.GetProperty("results").EnumerateArray()];
        }

        return root.GetProperty("query").ValueKind is JsonValueKind.Object ? [] : throw new InvalidOperationException();
    }

    private static string GetString(JsonElement element, string name) =>
        element.TryGetProperty(name, out var value) && value.ValueKind is JsonValueKind.String
            ? value.GetString()!
            : "";
}
