using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Assistant.Chat;

/// <summary>Builds the sections that a read declares. The results of several calls share each table and list.</summary>
/// <param name="templates">Formats the values.</param>
/// <param name="clusters">The clusters that the user can see.</param>
/// <param name="results">The results of one tool.</param>
/// <param name="subject">The argument that tells the results apart, or null.</param>
internal sealed class ResultSectionBuilder(
    ResultTemplates templates,
    IReadOnlyList<ClusterView> clusters,
    IReadOnlyList<ResultNode> results,
    string? subject
)
{
    [Limit("Rows of a table or list in an answer without a model")]
    public const int MaxRows = 50;

    [Limit("Lines of a log or file in an answer without a model")]
    private const int MaxLines = 100;
    private const int MaxCellLength = 300;

    private static readonly ResultCell Empty = new("");
    private static readonly ResultColumn ClusterColumn = new("Cluster", "{cluster}");

    private readonly List<string> _shownCells = [];

    /// <summary>Comes first unless the tool places it, because nothing may be concluded about an unread source.</summary>
    public static ShowWarningAttribute UnreadSources { get; } =
        new("unread", "Could not read {source:origin}: {reason:sentence}");

    /// <summary>The text above the sections, which they do not repeat.</summary>
    public string Headline { get; init; } = "";

    /// <summary>The template of the only result's headline. Its values are not repeated as facts.</summary>
    public string HeadlineTemplate { get; init; } = "";

    /// <summary>Whether rows need their cluster's name, because the headline does not give the only one.</summary>
    private bool NamesClusters => clusters.Count > 1 && results is not [{ Cluster: not null }];

    public IEnumerable<ResultSection> Build(ResultSectionAttribute declared)
    {
        IEnumerable<ResultSection> sections = declared.Kind switch
        {
            ResultSectionKind.Table or ResultSectionKind.Facts => [BuildTable(declared)],
            ResultSectionKind.Log or ResultSectionKind.Markdown => results.Select(result =>
                BuildBlock(declared, result)
            ),
            _ => [BuildLines(declared)],
        };
        return sections
            .Where(section => section.Rows.Count > 0)
            .Select(section => section with { IsSpoken = declared.IsSpoken });
    }

    private static ResultSection Create(ResultSectionAttribute declared, IEnumerable<ResultCell> lines, int notShown) =>
        new(
            declared.Kind,
            declared.Title,
            [],
            [.. lines.Select(line => new ResultRow([line]))],
            notShown,
            declared.IsDetail
        );

    private static IEnumerable<ResultNode> MergeByReason(List<ResultNode> unread) =>
        from node in unread
        group node by (node.Parent, Reason: node.Json.ReadString("reason")) into same
        let merged = new { source = same.Select(node => node.Json.ReadString("source")), reason = same.Key.Reason }
        select new ResultNode(JsonSerializer.SerializeToElement(merged), same.First().Member, same.Key.Parent);

    private ResultSection BuildTable(ResultSectionAttribute declared)
    {
        var (nodes, omitted) = SelectRows(declared);
        var isFacts = declared.Kind is ResultSectionKind.Facts && results.Count == 1 && subject is null;
        var shown = nodes.Take(MaxRows).ToList();
        var columns = GetColumns(declared)
            .Where(column => !(isFacts && HeadlineTemplate.Contains(column.Template, StringComparison.Ordinal)))
            .Select(column => (column.Label, Cells: shown.ConvertAll(node => FillCell(column, node))))
            .Where(column => column.Cells.Exists(cell => cell.Text.Length > 0))
            .Where((column, index) => index == 0 || !RepeatsHeadline(column.Label, column.Cells))
            .ToList();
        _shownCells.AddRange(columns.SelectMany(column => column.Cells, (_, cell) => cell.Text));
        List<ResultRow> rows = [];
        for (var index = 0; index < shown.Count && columns.Count > 0; index++)
        {
            var cells = columns.ConvertAll(column => column.Cells[index]);
            if (declared is ShowTableAttribute { LinksToProblem: true } && shown[index].Json.ReadString("id") is { } id)
            {
                cells[0] = cells[0] with { Link = DashboardLinks.Problem(id) };
            }

            rows.Add(new(cells));
        }

        return new(
            isFacts ? ResultSectionKind.Facts : ResultSectionKind.Table,
            declared.Title,
            columns.ConvertAll(column => column.Label),
            rows,
            nodes.Count - shown.Count + omitted,
            declared.IsDetail
        );
    }

    private bool RepeatsHeadline(string label, List<ResultCell> cells) =>
        label is "Node" or "Guest" && cells.Distinct().ToList() is [var only] && Headline.Mentions(only.Text);

    private bool IsRepeatedSentence(string text) =>
        text.EndsWith('.') && _shownCells.Exists(cell => cell.Contains(text, StringComparison.Ordinal));

    private List<ResultColumn> GetColumns(ResultSectionAttribute declared)
    {
        var columns = declared.Templates.Select(ResultColumn.Parse).ToList();
        var first = subject is null ? null : ResultColumn.Parse($"@{subject}");
        if (first is not null && !columns.Exists(column => column.Label == first.Label))
        {
            columns.Insert(0, first);
        }

        if (NamesClusters && !columns.Exists(column => column.Label == ClusterColumn.Label))
        {
            var isSubject = declared.Kind is ResultSectionKind.Facts && first is null;
            columns.Insert(isSubject ? 0 : columns.Count, ClusterColumn);
        }

        return columns;
    }

    private ResultCell FillCell(ResultColumn column, ResultNode node)
    {
        var cell =
            column == ClusterColumn
                ? new ResultCell(FindClusterName(node) ?? "")
                : templates.Fill(column.Template, node);
        return cell is null ? Empty : cell with { Text = ShortText.Truncate(cell.Text, MaxCellLength) };
    }

    private ResultSection BuildLines(ResultSectionAttribute declared)
    {
        var (nodes, omitted) = SelectRows(declared);
        nodes = declared.Path == UnreadSources.Path ? [.. MergeByReason(nodes)] : nodes;
        var lines = nodes
            .Select(node => FillLine(declared.Templates[0], node))
            .OfType<ResultCell>()
            .Where(line => line.Text.Length > 0 && !IsRepeatedSentence(line.Text))
            .Distinct()
            .ToList();
        var shown = lines.Take(declared.Kind is ResultSectionKind.Warning ? DisplayFormat.MaxListed : MaxRows).ToList();
        // If only some rows have a line, it is unknown whether the omitted ones would.
        return Create(declared, shown, lines.Count - shown.Count + (lines.Count == nodes.Count ? omitted : 0));
    }

    private ResultCell? FillLine(string template, ResultNode node)
    {
        var cell = templates.Fill(template, node);
        if (Headline.EndsWith('.') && cell?.Text.StartsWith(Headline, StringComparison.Ordinal) is true)
        {
            return new(cell.Text[Headline.Length..].TrimStart());
        }

        return cell is not null && DescribeOwner(node) is { } owner && !cell.Text.Mentions(owner)
            ? new($"{owner}: {cell.Text}")
            : cell;
    }

    private ResultSection BuildBlock(ResultSectionAttribute declared, ResultNode result)
    {
        var selection = ResultPath.Select(result, declared.Path);
        var texts = selection.Nodes.Where(node => node.Json.ValueKind is JsonValueKind.String).ToList();
        if (declared.Kind is ResultSectionKind.Markdown)
        {
            return Create(declared, texts.Select(node => new ResultCell(node.Json.ToString())), 0);
        }

        var lines = texts
            .Select(node => node.Json.ToString().TrimEnd())
            .Where(text => text.Length > 0)
            .SelectMany(text => text.ReplaceLineEndings("\n").Split('\n'))
            .ToList();
        var shown = (texts is [{ IsItem: false }] ? lines.Take(MaxLines) : lines.TakeLast(MaxLines))
            .Select(line => new ResultCell(
                PlainText.Shown(line.Replace("\t", "    ", StringComparison.Ordinal), MaxCellLength)
            ))
            .ToList();
        return Create(declared, shown, lines.Count - shown.Count + selection.Omitted) with
        {
            Title = results.Count > 1 ? DescribeOwner(result) : declared.Title,
        };
    }

    private (List<ResultNode> Nodes, int Omitted) SelectRows(ResultSectionAttribute declared)
    {
        var selections = results.Select(result => ResultPath.Select(result, declared.Path)).ToList();
        return ([.. selections.SelectMany(rows => rows.Nodes)], selections.Sum(rows => rows.Omitted));
    }

    private string? DescribeOwner(ResultNode node) =>
        subject is null ? FindClusterName(node) : templates.Fill($"{{@{subject}}}", node)?.Text;

    private string? FindClusterName(ResultNode node) =>
        NamesClusters ? ClusterNames.Find(clusters, node.Cluster) : null;
}
