using System.Text;
using System.Text.RegularExpressions;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Assistant.Investigation;

/// <summary>Writes the lab record as Markdown. No cell can add a row, a heading, an image or HTML.</summary>
internal sealed partial class LabMarkdown
{
    private const int MaxCellLength = 1_000;

    private readonly List<StringBuilder> _pages = [new()];
    private readonly int _maxPageLength;

    private LabMarkdown(int maxPageLength) => _maxPageLength = maxPageLength;

    [GeneratedRegex(@"[\\|`*<\[\]]")]
    private static partial Regex Markup { get; }

    public static string Write(LabRecord record) => WritePages(record, int.MaxValue)[0];

    /// <summary>A page ends after the row that reaches its length. The next one repeats the headings.</summary>
    public static IReadOnlyList<string> WritePages(LabRecord record, int maxPageLength)
    {
        var writer = new LabMarkdown(maxPageLength);
        writer.Add(
            $"# Lab record\n\nWritten by Jarvis at {Timestamps.Format(record.At)}. "
                + "Purposes and app names are quoted from the guests.\n"
        );
        if (record.Clusters.Count == 0)
        {
            writer.Add("\nNo cluster is connected.\n");
        }

        foreach (var cluster in record.Clusters)
        {
            writer.AddCluster(cluster);
        }

        return writer._pages.ConvertAll(page => page.ToString());
    }

    private static string Escape(string? text) => Markup.Replace(PlainText.Joined(text ?? "", MaxCellLength), @"\$0");

    private static string FormatRow(IEnumerable<string> cells) => $"| {string.Join(" | ", cells)} |\n";

    private void Add(string text) => _pages[^1].Append(text);

    private void AddCluster(LabCluster cluster)
    {
        var heading = $"\n## {Escape(cluster.Title)}\n";
        if (cluster.ReadProblem is { } problem)
        {
            heading += $"\n**{Escape(problem)}**\n";
        }

        Add(heading);
        foreach (var table in cluster.Tables)
        {
            AddTable(table, heading);
        }
    }

    private void AddTable(LabTable table, string clusterHeading)
    {
        var gaps = string.Concat(table.Gaps.Select(gap => $"{Escape(gap)}\n\n"));
        var heading = FormattableString.Invariant($"\n### {table.Title} ({table.Rows.Count})\n\n{gaps}");
        var columns = Enumerable
            .Range(0, table.Columns.Count)
            .Where(column => table.Rows.Any(row => !string.IsNullOrEmpty(row[column])))
            .ToList();
        if (columns.Count > 0)
        {
            heading += FormatRow(columns.Select(column => table.Columns[column]));
            heading += FormatRow(columns.Select(_ => "---"));
        }

        Add(heading);
        foreach (var (index, row) in table.Rows.Index())
        {
            if (index > 0 && _pages[^1].Length >= _maxPageLength)
            {
                _pages.Add(new StringBuilder(clusterHeading + heading));
            }

            Add(FormatRow(columns.Select(column => Escape(row[column]))));
        }
    }
}
