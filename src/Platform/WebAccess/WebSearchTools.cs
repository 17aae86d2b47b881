using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using Jarvis.Platform.Core;
using Jarvis.Platform.Search;
using Jarvis.Safety;

namespace Jarvis.Platform.WebAccess;

/// <summary>The tool that searches the web. Its output is untrusted text.</summary>
[RequiresIntegration(Integration.WebSearch)]
internal sealed class WebSearchTools(SearchEngineProvider provider, WebSearchClient search, WebExfiltrationGuard guard)
{
    [
        Tool(Tier.Green, Scope = ScopeAccess.AnyScope),
        Description("Searches the web. Returns titles, URLs and snippets; fetch_webpage reads a result.")
    ]
    [Examples(
        "search the web for {name}",
        "google this error message",
        "look up the Proxmox release notes online",
        "find a forum post about this on the internet",
        "search online for a fix"
    )]
    [Headline("{items#result} for “{@query:raw}”.", "No results.")]
    [ShowTable("items", "title | url:raw | Excerpt: text")]
    public async Task<Rows<WebSearchResult>> WebSearchAsync(
        [Length(1, 300)] string query,
        ToolRun run,
        [Range(1, 20)] int limit = 8,
        CancellationToken cancellationToken = default
    )
    {
        var engine = provider.Engine
            ?? throw new ReadFailedException(
                "No search engine is set up. An administrator can add one under Settings → Web search."
            );
        // A search engine would forward a query that starts with !! to another site.
        var results = await search.SearchAsync(engine, WebExfiltrationGuard.Authorize(query, run), cancellationToken);
        guard.AddKnownUrls(run.Turn, results.Take(limit).Select(f => f.Url));
        return new([.. results.Take(limit)], Math.Max(0, results.Count - limit), []);
    }
}

public sealed record WebSearchResult(string Title, string Url, string Text);
