using System.Collections.Frozen;
using System.Diagnostics;
using System.Text;
using AngleSharp.Dom;
using AngleSharp.Html.Parser;
using Jarvis.Platform.Core;

namespace Jarvis.Platform.WebAccess;

/// <summary>The readable text and the links of a web page.</summary>
internal sealed record PageText(string Title, string Text, IReadOnlyList<PageLink> Links)
{
    private const int MaxLinks = 20;
    private const int MaxUrlLength = 500;

    /// <summary>
    /// Parsing slows down with nesting depth, so a page of only opening tags would otherwise take minutes.
    /// </summary>
    private const int MaxElements = 20_000;

    /// <summary>A smaller page cannot be the cause of a delay; a busy machine or loading the parser can.</summary>
    private const int MinElementsForTimeout = 1_000;
    private static readonly TimeSpan ParseTimeout = TimeSpan.FromSeconds(10);
    private static readonly FrozenSet<string> SkippedElements = FrozenSet.ToFrozenSet(
        ["script", "style", "noscript", "template", "svg", "iframe", "nav", "footer", "form", "button", "select"],
        StringComparer.Ordinal
    );
    private static readonly FrozenSet<string> BlockElements = FrozenSet.ToFrozenSet(
        [
            "p",
            "div",
            "section",
            "article",
            "main",
            "br",
            "li",
            "tr",
            "h1",
            "h2",
            "h3",
            "h4",
            "h5",
            "h6",
            "pre",
            "blockquote",
            "dt",
            "dd",
            "table",
            "ul",
            "ol",
            "header",
        ],
        StringComparer.Ordinal
    );

    /// <summary>Parses HTML as a browser would, however malformed. Runs no scripts and loads no resources.</summary>
    public static PageText Parse(Stream html, Uri baseUri, int maxLength)
    {
        var elements = 0;
        var startedAt = Stopwatch.GetTimestamp();
        var parser = new HtmlParser(
            new HtmlParserOptions
            {
                OnCreated = (_, _) =>
                {
                    elements++;
                    var isTooSlow =
                        elements > MinElementsForTimeout && Stopwatch.GetElapsedTime(startedAt) > ParseTimeout;
                    if (elements > MaxElements || isTooSlow)
                    {
                        throw new ReadFailedException(
                            $"Cannot read the page from {baseUri.Host}: it has too many elements."
                        );
                    }
                },
            }
        );
        using var document = parser.ParseDocument(html);
        var body =
            document.QuerySelector("main, article, [role=main]") is { } main && main.TextContent.Trim().Length > 200
                ? main
                : document.Body;
        var text = new StringBuilder();
        if (body is not null)
        {
            ExtractText(body, text, maxLength);
        }

        List<PageLink> links = [];
        foreach (var link in body?.QuerySelectorAll("a[href]") ?? Enumerable.Empty<IElement>())
        {
            if (links.Count == MaxLinks)
            {
                break;
            }

            if (
                Uri.TryCreate(baseUri, link.GetAttribute("href"), out var url)
                && url.Scheme is "https" or "http"
                && url.AbsoluteUri.Length <= MaxUrlLength
                && links.TrueForAll(l => l.Url != url.AbsoluteUri)
            )
            {
                links.Add(new(CollapseWhitespace(link.TextContent, 100), url.AbsoluteUri));
            }
        }

        return new(
            CollapseWhitespace(document.Title ?? "", 200),
            ShortText.Truncate(text.ToString().Trim(), maxLength),
            links
        );
    }

    private static string CollapseWhitespace(string text, int maxLength) =>
        ShortText.Truncate(
            string.Join(' ', text.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries)),
            maxLength
        );

    // Uses an explicit stack, because a page can be nested deeply enough to overflow the call stack.
    private static void ExtractText(INode root, StringBuilder text, int maxLength)
    {
        var pending = new Stack<(INode Node, bool Ends)>([(root, false)]);
        while (pending.TryPop(out var next) && text.Length <= maxLength * 2)
        {
            var name = next.Node is IElement element ? element.LocalName : "";
            if (SkippedElements.Contains(name))
            {
                continue;
            }

            if (next.Node is IText content)
            {
                Append(text, content.Data);
            }
            else if (BlockElements.Contains(name) && text.Length > 0 && text[^1] != '\n')
            {
                text.Append('\n');
            }

            if (next.Ends)
            {
                continue;
            }

            if (BlockElements.Contains(name))
            {
                pending.Push((next.Node, true));
            }

            for (var child = next.Node.LastChild; child is not null; child = child.PreviousSibling)
            {
                pending.Push((child, false));
            }
        }
    }

    private static void Append(StringBuilder text, string content)
    {
        foreach (var character in content)
        {
            if (!char.IsWhiteSpace(character))
            {
                text.Append(character);
            }
            else if (text.Length > 0 && !char.IsWhiteSpace(text[^1]))
            {
                text.Append(' ');
            }
        }
    }
}

public sealed record PageLink(string Text, string Url);
