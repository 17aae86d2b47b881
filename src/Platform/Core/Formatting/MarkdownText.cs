using Markdig;
using Markdig.Extensions.Tables;
using Markdig.Syntax;
using Markdig.Syntax.Inlines;

namespace Jarvis.Platform.Core;

/// <summary>
/// Converts Markdown for a channel that shows plain text. Markdig's own conversion omits list markers and the targets of links.
/// </summary>
/// <param name="formatLink">Returns the text for a link's label and target.</param>
internal sealed class MarkdownText(Func<string, string, string> formatLink)
{
    private static readonly MarkdownPipeline Pipeline = new MarkdownPipelineBuilder()
        .UsePipeTables()
        .DisableHtml()
        .Build();

    public string ToPlainText(string markdown)
    {
        try
        {
            return Render(Markdown.Parse(markdown, Pipeline)).Trim();
        }
        catch (ArgumentException)
        {
            // Markdig refuses text that is nested too deeply, such as a line of 200 ">" from a log.
            return markdown;
        }
    }

    private string Render(MarkdownObject? node) =>
        node switch
        {
            CodeBlock code => code.Lines.ToString(),
            LinkReferenceDefinition definition =>
                $"[{definition.Label}]: {definition.Url} {definition.Title}".TrimEnd(),
            LeafBlock leaf => Render(leaf.Inline),
            TableRow row => Join(" · ", row),
            ListItemBlock item =>
                $"{GetMarker(item)} {Join("\n", item).Replace("\n", "\n  ", StringComparison.Ordinal)}",
            Table or ListBlock => Join("\n", (ContainerBlock)node),
            QuoteBlock quote => "> " + Join("\n\n", quote).Replace("\n", "\n> ", StringComparison.Ordinal),
            ContainerBlock blocks => Join("\n\n", blocks),
            LinkInline link => formatLink(Join("", link), link.Url ?? ""),
            EmphasisInline emphasis => RenderEmphasis(emphasis),
            DelimiterInline unmatched => unmatched.ToLiteral() + Join("", unmatched),
            ContainerInline inlines => Join("", inlines),
            // A doubled backslash is more often the start of a network path than an escape.
            LiteralInline { IsFirstCharacterEscaped: true, Content.CurrentChar: '\\' } path => $"\\{path.Content}",
            LiteralInline literal => literal.Content.ToString(),
            CodeInline code => code.Content,
            AutolinkInline link => link.Url,
            HtmlEntityInline entity => entity.Original.ToString(),
            LineBreakInline => "\n",
            _ => "",
        };

    // Only bold text loses its markers. Other emphasis is often part of a name or a formula, as in __init__.py or 2*3*4.
    private string RenderEmphasis(EmphasisInline emphasis)
    {
        var marker = new string(emphasis.DelimiterChar, emphasis.DelimiterCount);
        return marker == "**" ? Join("", emphasis) : marker + Join("", emphasis) + marker;
    }

    // A plus stays, because it can mark the added line of a comparison.
    private static string GetMarker(ListItemBlock item) =>
        item.Parent switch
        {
            ListBlock { IsOrdered: true } => $"{item.Order}.",
            ListBlock { BulletType: '+' } => "+",
            _ => "-",
        };

    private string Join(string separator, IEnumerable<MarkdownObject> nodes) =>
        string.Join(separator, nodes.Select(Render));
}
