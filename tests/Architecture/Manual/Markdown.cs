namespace Jarvis.Architecture.Manual;

/// <summary>The building blocks of the generated pages.</summary>
internal static class Markdown
{
    /// <summary>Returns a table after a blank line. The header's cells are separated by " | ".</summary>
    public static string Table(string header, IEnumerable<string[]> rows)
    {
        var rule = string.Concat(Enumerable.Repeat("---|", header.Split('|').Length));
        var lines = rows.Select(cells => $"| {string.Join(" | ", cells.Select(FormatCell))} |\n");
        return $"\n| {header} |\n|{rule}\n{string.Concat(lines)}";
    }

    /// <summary>Returns a heading and a table for each section, in the order of the headings.</summary>
    public static string Sections(string header, IEnumerable<(string Heading, string[] Cells)> rows) =>
        string.Concat(
            rows.GroupBy(row => row.Heading, row => row.Cells)
                .OrderBy(section => section.Key, StringComparer.OrdinalIgnoreCase)
                .Select(section => $"\n## {section.Key}\n{Table(header, section)}")
        );

    public static string CodeList(IEnumerable<string> names) => string.Join(", ", names.Select(name => $"`{name}`"));

    private static string FormatCell(string text) =>
        text.Length == 0 ? "–" : text.Replace("|", "\\|", StringComparison.Ordinal);
}
