using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using System.Net.Http.Headers;
using Jarvis.Safety;

namespace Jarvis.Server.Tools;

/// <summary>The web, as text that is trusted in nothing.</summary>
internal sealed class WebTools(PublicWeb web, WebSearch search, WebLinks links)
{
    private const int LongestText = 5_000;

    [
        Tool(Tier.Green, Outside = true),
        Description("Searches the web. Gives titles, addresses and a few words of each; fetch_webpage reads one.")
    ]
    public async Task<Rows<FoundPage>> WebSearchAsync(
        [Length(1, 300)] string query,
        ToolRun run,
        [Range(1, 20)] int limit = 8,
        CancellationToken cancellationToken = default
    )
    {
        // What begins with !! an engine would hand on to others.
        var found = await search.FindAsync(WebLinks.Judge(query, run), cancellationToken);
        links.Add(run.Turn, found.Take(limit).Select(f => f.Url));
        return new([.. found.Take(limit)], Math.Max(0, found.Count - limit), []);
    }

    [
        Tool(Tier.Green, Outside = true),
        Description(
            "Reads a page of the web: its text without what surrounds it, at most 5 000 characters, and where it leads."
        )
    ]
    public async Task<WebPage> FetchWebpageAsync(
        PublicUrl url,
        ToolRun run,
        CancellationToken cancellationToken = default
    )
    {
        links.Judge(url, run);
        using var answer = await web.AskAsync(url.Value, null, cancellationToken);
        var kind = answer.Content.Headers.ContentType ?? new MediaTypeHeaderValue("text/html");
        var at = answer.RequestMessage!.RequestUri!;
        if (kind.MediaType is not ("text/html" or "application/xhtml+xml" or "text/plain"))
        {
            throw new ReadFailedException(
                $"{PlainText.Shown(at.AbsoluteUri, 200)} is no page but {PlainText.Shown(kind.MediaType ?? "something else", 60)}."
            );
        }

        await using var content = await PublicWeb.WholeAsync(answer, cancellationToken);
        if (kind.MediaType is "text/plain")
        {
            using var reader = new StreamReader(content);
            return new(
                at.AbsoluteUri,
                "",
                PageText.Cut(await reader.ReadToEndAsync(cancellationToken), LongestText),
                []
            );
        }

        var page = PageText.Of(content, at, LongestText);
        links.Add(run.Turn, page.Links.Select(l => l.Url));
        return new(at.AbsoluteUri, page.Title, page.Text, page.Links);
    }

    [
        Tool(Tier.Green, Outside = false),
        Description("Shows the person who asks a link on their own screen, which they may open; nothing is fetched.")
    ]
    public ShownLink OpenUrl(PublicUrl url, ToolRun run)
    {
        if (url.Value.Scheme != "https")
        {
            throw new UrlRefusedException(
                $"{PlainText.Shown(url.Text, 200)} is not shown: links to open begin with https://."
            );
        }

        links.Judge(url, run);
        return new(url.Value.AbsoluteUri, url.Value.Host);
    }
}

public sealed record FoundPage(string Title, string Url, string Text);

public sealed record WebPage(string Url, string Title, string Text, IReadOnlyList<PageLink> Links);

public sealed record ShownLink(string Url, string Host);
