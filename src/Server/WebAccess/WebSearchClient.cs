using System.Text.Json;
using Jarvis.Safety;
using Jarvis.Server.Platform.Formatting;
using Jarvis.Server.Platform.Secrets;
using Jarvis.Server.Platform.Tools;
using Microsoft.Extensions.Options;

namespace Jarvis.Server.WebAccess;

/// <summary>Searches the web with the configured search engine. The query is sent to no other host.</summary>
internal sealed class WebSearchClient(PublicWebClient web, IOptions<EgressOptions> options)
{
    private const int MaxTitleLength = 200;
    private const int MaxSnippetLength = 400;

    /// <exception cref="ReadFailedException">No search engine is configured, or its response is invalid.</exception>
    public async Task<IReadOnlyList<WebSearchResult>> SearchAsync(
        string searchText,
        CancellationToken cancellationToken
    )
    {
        var searXng = options.Value.SearXng;
        var brave = options.Value.Brave;
        var query = Uri.EscapeDataString(searchText);
        if (searXng.Length > 0)
        {
            return await ReadAsync(
                $"{searXng.TrimEnd('/')}/search?format=json&q={query}",
                null,
                static root => root.GetProperty("results").EnumerateArray(),
                "content",
                "The server at Egress:SearXng did not return JSON results. "
                    + "Enable the json format in its settings.yml (search: formats).",
                cancellationToken
            );
        }

        if (options.Value.BraveKeyFile is not { Length: > 0 } file)
        {
            throw new ReadFailedException(
                "No search engine is set up. An administrator can configure SearXNG (Egress:SearXng) or a "
                    + "Brave Search API key (Egress:BraveKeyFile)."
            );
        }

        if (!new ApiKeySource(file, "", _ => null).TryRead(out var key, out _))
        {
            throw new ReadFailedException("Cannot read the search engine's API key (Egress:BraveKeyFile).");
        }

        return await ReadAsync(
            $"{brave}?text_decorations=false&q={query}",
            key,
            GetBraveResults,
            "description",
            "The server at Egress:Brave did not return results in the Brave Search API format.",
            cancellationToken
        );
    }

    private async Task<IReadOnlyList<WebSearchResult>> ReadAsync(
        string address,
        string? key,
        Func<JsonElement, IEnumerable<JsonElement>> getResults,
        string snippetProperty,
        string formatError,
        CancellationToken cancellationToken
    )
    {
        using var response = await web.GetWithoutRedirectsAsync(UrlPolicy.Read(address), key, cancellationToken);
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
