using System.Globalization;
using Jarvis.Server.Platform.Tools;

namespace Jarvis.Server.Assistant.Answers;

/// <summary>
/// Writes a result as text for Telegram, voice and API clients. A table becomes a list in which each value has its label,
/// so that a line can be read or spoken on its own.
/// </summary>
internal static class ResultMarkdown
{
    public static string Write(string headline, IReadOnlyList<ResultSection> sections)
    {
        var parts = sections.ToLookup(section => section.IsDetail, Write);
        var details = parts.Contains(true) ? parts[true].Prepend("Details:") : [];
        return string.Join("\n\n", parts[false].Prepend(headline).Concat(details));
    }

    /// <summary>Returns "immich (111): running, node pve1, CPU 3%".</summary>
    public static string WriteRow(IReadOnlyList<string> columns, ResultRow row)
    {
        var values = string.Join(
            ", ",
            from cell in columns.Zip(row.Cells, (label, value) => (Label: label, value.Text)).Skip(1)
            where cell.Text.Length > 0
            select WriteValue(cell.Label, cell.Text.TrimEnd('.'))
        );
        var name = row.Cells.Count > 0 ? row.Cells[0].Text : "";
        return name.Length > 0 && values.Length > 0 ? $"{name.TrimEnd('.')}: {values}" : name + values;
    }

    private static string Write(ResultSection section)
    {
        var texts = section.Rows.Select(row => row.Cells[0].Text);
        var body = section.Kind switch
        {
            ResultSectionKind.Table => WriteList(section.Rows.Select(row => WriteRow(section.Columns, row))),
            ResultSectionKind.Facts => WriteList(
                section.Columns.Zip(section.Rows[0].Cells, (label, cell) => $"{label}: {cell.Text}")
            ),
            ResultSectionKind.List => WriteList(texts),
            // Without backticks, a line cannot end the code block.
            ResultSectionKind.Log =>
                $"```\n{string.Join('\n', texts).Replace("```", "'''", StringComparison.Ordinal)}\n```",
            _ => string.Join('\n', texts),
        };
        var title = section.Title is null ? "" : $"{section.Title}:\n";
        var rest =
            section.NotShown > 0
                ? string.Create(CultureInfo.InvariantCulture, $"\n\n{section.NotShown:N0} more not shown.")
                : "";
        return title + body + rest;
    }

    private static string WriteList(IEnumerable<string> items) => string.Join('\n', items.Select(item => $"- {item}"));

    private static string WriteValue(string label, string text) =>
        label switch
        {
            "Status" or "State" or "Severity" or "Notes" => text,
            _ when text is "yes" or "no" || text is [>= 'A' and <= 'Z', ..] =>
                $"{ResultWords.Uncapitalize(label)}: {text}",
            _ => $"{ResultWords.Uncapitalize(label)} {text}",
        };
}
