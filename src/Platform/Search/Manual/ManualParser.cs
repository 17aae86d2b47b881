using System.Text.RegularExpressions;
using Jarvis.Platform.Core;
using Markdig;
using Markdig.Syntax;
using Markdig.Syntax.Inlines;

namespace Jarvis.Platform.Search;

/// <summary>
/// Splits a Markdown file into sections. The line <c>&lt;!-- examples: one | two --&gt;</c> declares the questions that
/// its section answers, and <c>&lt;!-- not indexed --&gt;</c> hides a page from the search.
/// </summary>
internal static partial class ManualParser
{
    private const int TargetPassageLength = 350;
    private const int MaxPassageLength = 900;
    private const string Fence = "```";

    /// <summary>The folder of the pages for contributors, which the search leaves out.</summary>
    private const string DevelopmentFolder = "development/";

    private static readonly MarkdownPipeline Pipeline = new MarkdownPipelineBuilder()
        .UsePreciseSourceLocation()
        .Build();

    /// <param name="path">The file's path below the manual's folder, with forward slashes.</param>
    /// <param name="content">The file's text.</param>
    public static ManualPage Parse(string path, string content)
    {
        var isIndexed = !path.StartsWith(DevelopmentFolder, StringComparison.Ordinal);
        var sections = new List<(string Heading, List<string> Blocks, List<string> Examples)>();
        var blocks = new List<string>();
        content = content.ReplaceLineEndings("\n");
        foreach (var node in Markdown.Parse(content, Pipeline).SelectMany(GetParts))
        {
            var source = GetSource(content, node.Span);
            if (source == "<!-- not indexed -->")
            {
                isIndexed = false;
                continue;
            }

            // The pictures show the dashboard, and are not installed with it.
            if (source.StartsWith("![", StringComparison.Ordinal))
            {
                continue;
            }

            if (ExamplesComment.Match(source) is { Success: true } comment && sections.Count > 0)
            {
                sections[^1].Examples.AddRange(comment.Groups[1].Value.Split('|', StringSplitOptions.TrimEntries));
                continue;
            }

            var block = RewriteLinks(path, content, node);
            blocks.Add(block);
            if (node is HeadingBlock)
            {
                sections.Add((block.TrimStart('#', ' '), [], []));
            }
            else if (sections.Count > 0 && node is not HtmlBlock { Type: HtmlBlockType.Comment })
            {
                sections[^1].Blocks.Add(block);
            }
        }

        var id = GetId(path);
        return new(
            id,
            sections.Count > 0 ? sections[0].Heading : id,
            string.Join("\n\n", blocks),
            isIndexed,
            [
                .. sections.Select(
                    (section, index) =>
                        new ManualSection(
                            section.Heading.Replace("`", "", StringComparison.Ordinal),
                            index == 0 ? "" : GetAnchor(section.Heading),
                            string.Join("\n\n", section.Blocks),
                            GetPassage(section.Blocks),
                            section.Examples
                        )
                ),
            ]
        );
    }

    public static string GetId(string path) => path[..^".md".Length].Replace("/", "--", StringComparison.Ordinal);

    private static string GetAnchor(string heading) =>
        NotInAnchor.Replace(heading.ToLowerInvariant(), "").Replace(' ', '-');

    /// <summary>A passage can end between the items of a list that has blank lines, such as steps with commands.</summary>
    private static IEnumerable<Block> GetParts(Block block) =>
        block switch
        {
            ListBlock { IsLoose: true } list => list,
            LinkReferenceDefinitionGroup => [],
            _ => [block],
        };

    /// <summary>Takes whole blocks, and also the list or command that a colon announces.</summary>
    private static string GetPassage(List<string> blocks)
    {
        var passage = "";
        foreach (var block in blocks)
        {
            var isAnnounced = passage.Length == 0 || passage.EndsWith(':');
            var available = MaxPassageLength - passage.Length;
            if (!isAnnounced && (passage.Length >= TargetPassageLength || block.Length > available))
            {
                break;
            }

            if (block.Length > available)
            {
                return $"{passage}\n\n{Shorten(block, available)}\n\n…".TrimStart();
            }

            passage = passage.Length == 0 ? block : $"{passage}\n\n{block}";
        }

        return passage;
    }

    /// <summary>Keeps whole lines. Code is left out, because part of a command must not be copied.</summary>
    private static string Shorten(string block, int maxLength) =>
        block.Contains(Fence, StringComparison.Ordinal)
            ? ""
            : block[..Math.Max(0, block.LastIndexOf('\n', Math.Max(0, maxLength)))];

    /// <summary>Returns the block's text with the links that <see cref="RewriteLink"/> changes.</summary>
    private static string RewriteLinks(string path, string content, Block block)
    {
        var text = GetSource(content, block.Span);
        var links = block is LeafBlock { Inline: { } inline }
            ? inline.Descendants<LinkInline>()
            : block.Descendants<LinkInline>();
        foreach (var link in links.Where(link => link.Url?.Contains(':', StringComparison.Ordinal) is false).Reverse())
        {
            var start = link.Span.Start - block.Span.Start;
            var rewritten = RewriteLink(path, GetSource(content, link.LabelSpan), link.Url!);
            text = text.Remove(start, link.Span.Length).Insert(start, rewritten);
        }

        return text;
    }

    /// <summary>A link to another page becomes a path of the web UI. A link to any other local file becomes text.</summary>
    private static string RewriteLink(string path, string text, string target)
    {
        const string Root = "/docs/";
        var url = new Uri(new Uri($"http://localhost{Root}{path}"), target);
        var file = url.AbsolutePath;
        return file.StartsWith(Root, StringComparison.Ordinal) && file.EndsWith(".md", StringComparison.Ordinal)
            ? $"[{text}]({DashboardLinks.Manual(GetId(file[Root.Length..]))}{url.Fragment})"
            : text;
    }

    private static string GetSource(string content, SourceSpan span) =>
        content.Substring(span.Start, span.Length).TrimEnd('\n');

    [GeneratedRegex(@"^<!-- examples: (.+) -->$")]
    private static partial Regex ExamplesComment { get; }

    [GeneratedRegex(@"[^\w\- ]")]
    private static partial Regex NotInAnchor { get; }
}
