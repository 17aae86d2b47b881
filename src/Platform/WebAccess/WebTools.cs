using System.ComponentModel;
using System.Net.Http.Headers;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Platform.WebAccess;

/// <summary>Tools that read the web. All of their output is untrusted text.</summary>
internal sealed class WebTools(PublicWebClient web, WebExfiltrationGuard guard)
{
    [Limit("Characters of a web page that the assistant gets")]
    private const int MaxTextLength = 5_000;

    [
        Tool(Tier.Green),
        Description("Fetches a web page and returns its main text (up to 5,000 characters) and its links.")
    ]
    [Examples(
        "read this web page",
        "summarize the article at this URL",
        "what does this link say",
        "fetch the forum thread at https://forum.proxmox.com"
    )]
    [Title("Web page")]
    [Headline("{title}", "{url:raw}")]
    [ShowLog("text")]
    public async Task<WebPage> FetchWebpageAsync(
        PublicUrl url,
        ToolRun run,
        CancellationToken cancellationToken = default
    )
    {
        guard.Authorize(url, run);
        using var response = await web.GetAsync(url.Value, null, cancellationToken);
        var contentType = response.Content.Headers.ContentType ?? new MediaTypeHeaderValue("text/html");
        var finalUrl = response.RequestMessage!.RequestUri!;
        if (contentType.MediaType is not ("text/html" or "application/xhtml+xml" or "text/plain"))
        {
            throw new ReadFailedException(
                $"{PlainText.Shown(finalUrl.AbsoluteUri, 200)} is not a web page: "
                    + $"its content type is {PlainText.Shown(contentType.MediaType ?? "unknown", 60)}."
            );
        }

        await using var content = await PublicWebClient.ReadBodyAsync(response, cancellationToken);
        if (contentType.MediaType is "text/plain")
        {
            using var reader = new StreamReader(content);
            return new(
                finalUrl.AbsoluteUri,
                "",
                ShortText.Truncate(await reader.ReadToEndAsync(cancellationToken), MaxTextLength),
                []
            );
        }

        var page = PageText.Parse(content, finalUrl, MaxTextLength);
        guard.AddKnownUrls(run.Turn, page.Links.Select(l => l.Url));
        return new(finalUrl.AbsoluteUri, page.Title, page.Text, page.Links);
    }

    [
        Tool(Tier.Green, Outside = false, Scope = ScopeAccess.AnyScope),
        Description("Shows the user a link that they can open in their browser. Fetches nothing.")
    ]
    [Examples(
        "open this link",
        "give me a link to the Proxmox wiki",
        "open https://example.com in my browser",
        "take me to that website"
    )]
    [Headline("Here is the link to {host}.")]
    public OpenUrlResult OpenUrl(PublicUrl url, ToolRun run)
    {
        if (url.Value.Scheme != "https")
        {
            throw new UrlRefusedException(
                $"Cannot show {PlainText.Shown(url.Text, 200)}: the link must start with https://."
            );
        }

        guard.Authorize(url, run);
        return new(url.Value.AbsoluteUri, url.Value.Host);
    }
}

public sealed record WebPage(string Url, string Title, string Text, IReadOnlyList<PageLink> Links);

public sealed record OpenUrlResult(string Url, string Host);
