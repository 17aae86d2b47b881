using System.Collections.Frozen;
using System.Diagnostics;
using System.Text;
using AngleSharp.Dom;
using AngleSharp.Html.Parser;

namespace Jarvis.Server.Tools;

/// <summary>What people would read of a page, and where it leads.</summary>
internal sealed record PageText(string Title, string Text, IReadOnlyList<PageLink> Links)
{
    private const int MostLinks = 20;
    private const int LongestLink = 500;

    /// <summary>With each level the next costs the parser more: a page of nothing but beginnings would keep it busy for minutes.</summary>
    private const int MostElements = 20_000;
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(10);
    private static readonly FrozenSet<string> Unread = FrozenSet.ToFrozenSet(
        ["script", "style", "noscript", "template", "svg", "iframe", "nav", "footer", "form", "button", "select"],
        StringComparer.Ordinal
    );
    private static readonly FrozenSet<string> Blocks = FrozenSet.ToFrozenSet(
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

    /// <summary>Reads HTML as browsers do, however broken it is; nothing of it is run or loaded.</summary>
    public static PageText Of(Stream html, Uri at, int most)
    {
        var (elements, began) = (0, Stopwatch.GetTimestamp());
        var parser = new HtmlParser(
            new HtmlParserOptions
            {
                OnCreated = (_, _) =>
                {
                    if (++elements > MostElements || Stopwatch.GetElapsedTime(began) > Patience)
                    {
                        throw new ReadFailedException(
                            $"{at.Host} gives a page of too many parts, which is not read to its end."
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
            Read(body, text, most);
        }

        List<PageLink> links = [];
        foreach (var link in body?.QuerySelectorAll("a[href]") ?? Enumerable.Empty<IElement>())
        {
            if (links.Count == MostLinks)
            {
                break;
            }

            if (
                Uri.TryCreate(at, link.GetAttribute("href"), out var to)
                && to.Scheme is "https" or "http"
                && to.AbsoluteUri.Length <= LongestLink
                && links.TrueForAll(l => l.Url != to.AbsoluteUri)
            )
            {
                links.Add(new(Plain(link.TextContent, 100), to.AbsoluteUri));
            }
        }

        return new(Plain(document.Title ?? "", 200), Cut(text.ToString().Trim(), most), links);
    }

    public static string Cut(string text, int most) =>
        text.Length <= most ? text : $"{text[..(char.IsHighSurrogate(text[most - 1]) ? most - 1 : most)]}…";

    private static string Plain(string text, int most) =>
        Cut(string.Join(' ', text.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries)), most);

    // By hand over a stack: a page may be nested deeper than any call may be.
    private static void Read(INode root, StringBuilder text, int most)
    {
        var open = new Stack<(INode Node, bool Ends)>([(root, false)]);
        while (open.TryPop(out var next) && text.Length <= most * 2)
        {
            var name = next.Node is IElement element ? element.LocalName : "";
            if (Unread.Contains(name))
            {
                continue;
            }

            if (next.Node is IText words)
            {
                Append(text, words.Data);
            }
            else if (Blocks.Contains(name) && text.Length > 0 && text[^1] != '\n')
            {
                text.Append('\n');
            }

            if (next.Ends)
            {
                continue;
            }

            if (Blocks.Contains(name))
            {
                open.Push((next.Node, true));
            }

            for (var child = next.Node.LastChild; child is not null; child = child.PreviousSibling)
            {
                open.Push((child, false));
            }
        }
    }

    private static void Append(StringBuilder text, string words)
    {
        foreach (var letter in words)
        {
            if (!char.IsWhiteSpace(letter))
            {
                text.Append(letter);
            }
            else if (text.Length > 0 && !char.IsWhiteSpace(text[^1]))
            {
                text.Append(' ');
            }
        }
    }
}

public sealed record PageLink(string Text, string Url);
