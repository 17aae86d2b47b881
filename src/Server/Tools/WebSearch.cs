using System.Text.Json;
using Jarvis.Safety;
using Jarvis.Server.Agent.Providers;
using Microsoft.Extensions.Options;

namespace Jarvis.Server.Tools;

/// <summary>Searches the web by the engine that an administrator has named, and tells nobody else what is searched for.</summary>
internal sealed class WebSearch(PublicWeb web, IOptions<EgressOptions> options)
{
    private const int LongestTitle = 200;
    private const int LongestText = 400;

    /// <exception cref="ReadFailedException">There is no engine, or it does not answer as it should.</exception>
    public async Task<IReadOnlyList<FoundPage>> FindAsync(string words, CancellationToken cancellationToken)
    {
        var (searXng, brave, query) = (options.Value.SearXng, options.Value.Brave, Uri.EscapeDataString(words));
        if (searXng.Length > 0)
        {
            return await ReadAsync(
                $"{searXng.TrimEnd('/')}/search?format=json&q={query}",
                null,
                static all => all.GetProperty("results").EnumerateArray(),
                "content",
                "What answers under Egress:SearXng gives no results as JSON; allow the format json in its settings.yml (search: formats).",
                cancellationToken
            );
        }

        if (options.Value.BraveKeyFile is not { Length: > 0 } file)
        {
            throw new ReadFailedException(
                "No search engine is set up; an administrator names a SearXNG (Egress:SearXng) or the key of Brave Search (Egress:BraveKeyFile) in the configuration."
            );
        }

        if (!new KeySource(file, "", _ => null).TryRead(out var key, out _))
        {
            throw new ReadFailedException("The key of the search engine cannot be read (Egress:BraveKeyFile).");
        }

        return await ReadAsync(
            $"{brave}?text_decorations=false&q={query}",
            key,
            OfBrave,
            "description",
            "What answers under Egress:Brave gives no results as the Brave Search API does.",
            cancellationToken
        );
    }

    private async Task<IReadOnlyList<FoundPage>> ReadAsync(
        string address,
        string? key,
        Func<JsonElement, IEnumerable<JsonElement>> rows,
        string text,
        string mistake,
        CancellationToken cancellationToken
    )
    {
        using var answer = await web.AskOnlyAsync(UrlPolicy.Read(address), key, cancellationToken);
        await using var content = await PublicWeb.WholeAsync(answer, cancellationToken);
        try
        {
            using var json = await JsonDocument.ParseAsync(content, cancellationToken: cancellationToken);
            return
            [
                .. from row in rows(json.RootElement)
                where Uri.TryCreate(Text(row, "url"), UriKind.Absolute, out var url) && url.Scheme is "https" or "http"
                select new FoundPage(
                    PageText.Cut(Text(row, "title"), LongestTitle),
                    new Uri(Text(row, "url")).AbsoluteUri,
                    PageText.Cut(Text(row, text), LongestText)
                ),
            ];
        }
        catch (Exception e) when (e is JsonException or KeyNotFoundException or InvalidOperationException)
        {
            throw new ReadFailedException(mistake);
        }
    }

    // It leaves out what it has nothing of.
    private static IEnumerable<JsonElement> OfBrave(JsonElement all) =>
        all.TryGetProperty("web", out var web) ? web.GetProperty("results").EnumerateArray()
        : all.GetProperty("query").ValueKind is JsonValueKind.Object ? []
        : throw new InvalidOperationException();

    private static string Text(JsonElement of, string name) =>
        of.TryGetProperty(name, out var value) && value.ValueKind is JsonValueKind.String ? value.GetString()! : "";
}
