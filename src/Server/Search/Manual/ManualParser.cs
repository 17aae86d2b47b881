using System.Text.RegularExpressions;
using Jarvis.Server.Platform.Http;

namespace Jarvis.Server.Search.Manual;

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

    /// <param name="path">The file's path below the manual's folder, with forward slashes.</param>
    /// <param name="content">The file's text.</param>
    public static ManualPage Parse(string path, string content)
    {
        var isIndexed = !path.StartsWith(DevelopmentFolder, StringComparison.Ordinal);
        var sections = new List<(string Heading, List<string> Blocks, List<string> Examples)>();
        var blocks = new List<string>();
        foreach (var source in SplitBlocks(content))
        {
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

            var isCode = source.TrimStart().StartsWith(Fence, StringComparison.Ordinal);
            var block = isCode ? source : Link.Replace(source, link => RewriteLink(path, link));
            blocks.Add(block);
            if (Heading.Match(block) is { Success: true } heading)
            {
                sections.Add((heading.Groups[1].Value, [], []));
            }
            else if (sections.Count > 0 && !block.StartsWith("<!--", StringComparison.Ordinal))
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

    /// <summary>Splits at blank lines, except in code. A heading or a comment is a block of its own.</summary>
    private static IEnumerable<string> SplitBlocks(string content)
    {
        var lines = new List<string>();
        var isInCode = false;
        foreach (var line in content.ReplaceLineEndings("\n").Split('\n'))
        {
            isInCode ^= line.TrimStart().StartsWith(Fence, StringComparison.Ordinal);
            var standsAlone = Heading.IsMatch(line) || line.StartsWith("<!--", StringComparison.Ordinal);
            if (isInCode || (line.Length > 0 && !standsAlone))
            {
                lines.Add(line);
                continue;
            }

            if (lines.Count > 0)
            {
                yield return string.Join('\n', lines);
                lines.Clear();
            }

            if (standsAlone)
            {
                yield return line;
            }
        }

        if (lines.Count > 0)
        {
            yield return string.Join('\n', lines);
        }
    }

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

    /// <summary>A link to another page becomes a path of the web UI. A link to any other local file becomes text.</summary>
    private static string RewriteLink(string path, Match link)
    {
        const string Root = "/docs/";
        var text = link.Groups["text"].Value;
        var target = link.Groups["target"].Value;
        if (target.Contains(':', StringComparison.Ordinal))
        {
            return link.Value;
        }

        var url = new Uri(new Uri($"http://localhost{Root}{path}"), target);
        var file = url.AbsolutePath;
        return file.StartsWith(Root, StringComparison.Ordinal) && file.EndsWith(".md", StringComparison.Ordinal)
            ? $"[{text}]({DashboardLinks.Manual(GetId(file[Root.Length..]))}{url.Fragment})"
            : text;
    }

    [GeneratedRegex(@"^#{1,6} +(.+)$")]
    private static partial Regex Heading { get; }

    [GeneratedRegex(@"^<!-- examples: (.+) -->$")]
    private static partial Regex ExamplesComment { get; }

    [GeneratedRegex(@"!?\[(?<text>[^\[\]]*)\]\((?<target>[^)\s]+)\)")]
    private static partial Regex Link { get; }

    [GeneratedRegex(@"[^\w\- ]")]
    private static partial Regex NotInAnchor { get; }
}
