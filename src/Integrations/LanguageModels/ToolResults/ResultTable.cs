using System.Text.Json;

namespace Jarvis.Integrations.LanguageModels;

/// <summary>
/// Rows as a table that says nothing twice: a value that all rows share is stated once, equal columns are merged, and
/// empty ones are dropped.
/// </summary>
internal sealed record ResultTable(IReadOnlyList<string> Header, IReadOnlyList<string> Rows)
{
    private const string EmptyCell = "-";

    /// <summary>A longer text that a row already has is replaced by the name of its column.</summary>
    private const int MaxRepeatedLength = 40;

    private sealed record Column(string Name, string[] Cells)
    {
        public bool IsConstant => Array.TrueForAll(Cells, cell => cell == Cells[0]);
    }

    /// <param name="rows">JSON objects.</param>
    public static ResultTable Create(IReadOnlyList<JsonElement> rows)
    {
        var columns = GetColumns(rows);
        var constants = string.Join("; ", columns.Where(c => c.IsConstant).Select(c => $"{c.Name}: {c.Cells[0]}"));
        var varying = columns
            .Where(column => !column.IsConstant)
            .GroupBy(column => string.Join('\n', column.Cells))
            .Select(equal => new Column(string.Join(" = ", equal.Select(c => c.Name)), equal.First().Cells))
            .ToList();
        if (varying.Count == 0)
        {
            return new([], [.. rows.Select(_ => constants)]);
        }

        var names = $"columns: {string.Join(" | ", varying.Select(column => column.Name))}";
        return new(
            constants.Length == 0 ? [names] : [$"in each row: {constants}", names],
            [.. Enumerable.Range(0, rows.Count).Select(row => FormatRow(varying, row))]
        );
    }

    private static string FormatRow(List<Column> columns, int row) =>
        string.Join(" | ", columns.Select(column => FormatCell(columns, column, row)));

    private static string FormatCell(List<Column> columns, Column column, int row)
    {
        var text = column.Cells[row];
        var first = text.Length > MaxRepeatedLength ? columns.First(other => other.Cells[row] == text) : column;
        return first == column ? text.Replace("|", "\\|", StringComparison.Ordinal) : $"(as {first.Name})";
    }

    private static List<Column> GetColumns(IReadOnlyList<JsonElement> rows)
    {
        OrderedDictionary<string, string[]> columns = [];
        foreach (var (index, row) in rows.Index())
        {
            foreach (var (name, text) in Flatten(row, ""))
            {
                if (!columns.TryGetValue(name, out var cells))
                {
                    cells = [.. Enumerable.Repeat(EmptyCell, rows.Count)];
                    columns.Add(name, cells);
                }

                cells[index] = text;
            }
        }

        return [.. columns.Select(column => new Column(column.Key, column.Value))];
    }

    /// <summary>A nested object, also as the only item of a list, gets columns such as <c>fix.state</c>.</summary>
    private static IEnumerable<(string Name, string Text)> Flatten(JsonElement row, string prefix) =>
        ResultValues
            .GetFields(row)
            .SelectMany(field =>
            {
                var name = prefix + ResultValues.Shorten(field.Name);
                var isSingleItem = field.Value.ValueKind is JsonValueKind.Array && field.Value.GetArrayLength() == 1;
                var value = isSingleItem ? field.Value[0] : field.Value;
                return value.ValueKind is JsonValueKind.Object
                    ? Flatten(value, $"{name}.")
                    : [(name, ResultValues.Format(field.Name, field.Value))];
            });
}
