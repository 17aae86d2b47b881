using System.Globalization;
using System.Text.RegularExpressions;
using Jarvis.Platform.Core;

namespace Jarvis.Assistant.Chat;

/// <summary>
/// Writes a result as text for Telegram, voice and API clients. A table becomes a list in which each value has its label,
/// so that a line can be read or spoken on its own.
/// </summary>
internal static partial class ResultMarkdown
{
    [Limit("Rows under Details up to which Telegram gets them too")]
    private const int MaxDetailRows = 5;

    /// <summary>The columns whose values need no label.</summary>
    [GeneratedRegex(@"\A(?:Health|Notes|Outcome|Reason|Severity|State|Status|Time|Type)\z")]
    private static partial Regex SelfEvident { get; }

    public static string Write(string headline, IReadOnlyList<ResultSection> sections)
    {
        var parts = sections.ToLookup(section => section.IsDetail);
        var hasFewDetails = parts[true].Sum(section => section.Rows.Count) is > 0 and <= MaxDetailRows;
        var details = hasFewDetails ? parts[true].Select(Write).Prepend("Details:") : [];
        return string.Join("\n\n", parts[false].Select(Write).Prepend(headline).Concat(details));
    }

    /// <summary>Returns "immich (111): running, node pve1, CPU 3%". All rows write a column in the same way.</summary>
    private static string WriteRow(IReadOnlyList<string> columns, ResultRow row, IReadOnlyList<ResultRow> table)
    {
        var values = string.Join(
            ", ",
            from cell in row.Cells.Index().Skip(1)
            where cell.Item.Text.Length > 0
            let needsColon = table.Any(other => IsProse(other.Cells[cell.Index].Text))
            select WriteValue(columns[cell.Index], cell.Item.Text.TrimEnd('.'), needsColon)
        );
        var name = row.Cells.Count > 0 ? row.Cells[0].Text : "";
        var rest = name.EndsWith('.') ? $" ({values})" : $": {values}";
        return name.Length > 0 && values.Length > 0 ? name.TrimEnd('.') + rest : name + values;
    }

    private static string Write(ResultSection section)
    {
        var texts = section.Rows.Select(row => row.Cells[0].Text);
        var body = section.Kind switch
        {
            ResultSectionKind.Table => WriteList(
                section.Rows.Select(row => WriteRow(section.Columns, row, section.Rows))
            ),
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

    private static bool IsProse(string text) => text is "yes" or "no" or [>= 'A' and <= 'Z', >= 'a' and <= 'z', ..];

    private static string WriteValue(string label, string text, bool needsColon) =>
        ResultWords.Uncapitalize(label) switch
        {
            _ when SelfEvident.IsMatch(label) => text,
            [.. var noun, 's'] when text is "1" && noun is not [.., 'i', 'e'] => $"1 {noun}",
            [.., 's'] plural when text is not "1" && text.All(char.IsAsciiDigit) => $"{text} {plural}",
            var words => needsColon ? $"{words}: {text}" : $"{words} {text}",
        };
}
