using System.Text.Json;
using Jarvis.Platform.Core;
using static System.FormattableString;

namespace Jarvis.Integrations.LanguageModels;

/// <summary>A line of a result. A line that belongs to a <paramref name="List"/> can be left out of the overview.</summary>
/// <param name="Text">The line.</param>
/// <param name="List">The list of a row without a problem.</param>
/// <param name="Index">The row's position in that list.</param>
/// <param name="Label">The row's name, if it has one.</param>
internal sealed record ResultLine(string Text, ResultList? List = null, int Index = 0, string? Label = null);

/// <summary>Rows without a problem, and the lines that are needed to read them elsewhere.</summary>
internal sealed class ResultList(string name, IReadOnlyList<string> header)
{
    public string Name => name;

    public IReadOnlyList<string> Header => header;
}

/// <summary>Writes a JSON result as lines: problems before the rest, short fields before long ones, and rows as tables.</summary>
internal sealed class ResultWriter
{
    private const string RowsName = "items";
    private const string TextDelimiter = "\"\"\"";
    private const int MaxInlineLength = 200;
    private const int MaxRowsInCell = 5;
    private const int MaxChronologicalLines = 20;
    private const int MaxCountedStates = 6;

    private readonly List<ResultLine> _lines = [];

    public static IReadOnlyList<ResultLine> Write(JsonElement result)
    {
        var writer = new ResultWriter();
        if (result.ValueKind is JsonValueKind.Object)
        {
            writer.WriteObject(result, "");
        }
        else if (!ResultValues.IsEmpty(result))
        {
            writer.WriteField(result.ValueKind is JsonValueKind.Array ? RowsName : "result", result, "");
        }

        return writer._lines;
    }

    private void WriteObject(JsonElement value, string indent)
    {
        // An empty main list is the answer, and not an empty field.
        if (value.TryGetProperty(RowsName, out var rows) && ResultValues.IsEmpty(rows))
        {
            Add($"{indent}{RowsName}: none");
        }

        var fields = ResultValues
            .GetFields(value)
            .OrderBy(field => !IsProblem(field))
            .ThenBy(field => IsInline(field.Name, field.Value) ? 0 : field.Value.GetRawText().Length);
        foreach (var field in fields)
        {
            WriteField(ResultValues.Shorten(field.Name), field.Value, indent);
        }
    }

    private void WriteField(string name, JsonElement value, string indent)
    {
        if (IsInline(name, value))
        {
            Add($"{indent}{name}: {ResultValues.Format(name, value)}");
        }
        else if (value.ValueKind is JsonValueKind.String)
        {
            // Not indented, so that a model can copy a file's content exactly.
            Add($"{indent}{name}: {TextDelimiter}\n{value.GetString()}\n{TextDelimiter}");
        }
        else if (value.ValueKind is JsonValueKind.Object)
        {
            Add($"{indent}{name}:");
            WriteObject(value, $"{indent}  ");
        }
        else if (value.EnumerateArray().All(row => row.ValueKind is JsonValueKind.Object))
        {
            WriteRows(name, [.. value.EnumerateArray()], indent);
        }
        else
        {
            WriteValues(name, [.. value.EnumerateArray()], indent);
        }
    }

    private void WriteValues(string name, List<JsonElement> values, string indent)
    {
        // A cut removes the end, which in a log is the most important part.
        var isReversed = ResultFields.IsLog(name) && values.Count > MaxChronologicalLines;
        if (isReversed)
        {
            values.Reverse();
        }

        Add(Invariant($"{indent}{name} ({values.Count}{(isReversed ? ", newest first" : "")}):"));
        var list = ResultFields.ReportsProblem(name) ? null : new ResultList(name, []);
        _lines.AddRange(
            values.Select(
                (value, index) => new ResultLine($"{indent}- {ResultValues.Format(name, value)}", list, index)
            )
        );
    }

    private void WriteRows(string name, List<JsonElement> rows, string indent)
    {
        var byProblem = rows.ToLookup(row => ResultFields.ReportsProblem(name) || ProblemFinder.HasProblem(row));
        var problems = byProblem[true].ToList();
        var others = byProblem[false].ToList();
        Add($"{indent}{name} ({CountRows(problems.Count, others)}):");
        if (rows.Count == 1 || rows.Exists(HasLongList))
        {
            foreach (var (index, row) in problems.Concat(others).Index())
            {
                if (rows.Count > 1)
                {
                    Add(Invariant($"{indent}row {index + 1}:"));
                }

                WriteObject(row, $"{indent}  ");
            }

            return;
        }

        var problemTable = ResultTable.Create(problems);
        _lines.AddRange(problemTable.Header.Concat(problemTable.Rows).Select(line => new ResultLine(indent + line)));
        if (problems.Count > 0 && others.Count > 0)
        {
            Add($"{indent}other {name}:");
        }

        var table = ResultTable.Create(others);
        var list = new ResultList(name, table.Header);
        _lines.AddRange(table.Header.Select(line => new ResultLine(indent + line)));
        _lines.AddRange(
            table.Rows.Select((line, i) => new ResultLine(indent + line, list, i, ResultValues.GetLabel(others[i])))
        );
    }

    /// <summary>Rows without a problem are counted by the state that they report, and never just called healthy.</summary>
    private static string CountRows(int problemCount, List<JsonElement> others)
    {
        List<string> parts = [Plural.Format(problemCount + others.Count, "row")];
        if (others.Count == 0 || problemCount + others.Count == 1)
        {
            return parts[0];
        }

        if (problemCount > 0)
        {
            parts.Add(Invariant($"first {problemCount} with a problem or unknown state"));
        }

        var field = others[0]
            .EnumerateObject()
            .Where(candidate => candidate.Value.ValueKind is JsonValueKind.String or JsonValueKind.Null)
            .Select(candidate => candidate.Name)
            .FirstOrDefault(ResultFields.IsState);
        if (field is not null)
        {
            var counts = others.CountBy(row => ResultValues.Shorten(row.ReadString(field) ?? "unknown")).ToList();
            if (counts.Count <= MaxCountedStates && !counts.Exists(count => count.Key.Contains(' ')))
            {
                parts.AddRange(counts.Select(count => Invariant($"{count.Value} with {field}={count.Key}")));
            }
        }

        return string.Join(", ", parts);
    }

    private static bool IsProblem(JsonProperty field) =>
        ResultValues.IsNested(field.Value) ? ResultFields.ReportsProblem(field.Name) : ProblemFinder.IsProblem(field);

    private static bool IsInline(string name, JsonElement value) =>
        value.ValueKind switch
        {
            JsonValueKind.Object => false,
            JsonValueKind.String => !value.GetString()!.Contains('\n'),
            JsonValueKind.Array => value
                .EnumerateArray()
                .All(item => item.ValueKind is JsonValueKind.Number or JsonValueKind.Null)
                || !ResultFields.IsLog(name)
                    && !value.EnumerateArray().Any(ResultValues.IsNested)
                    && value.GetRawText().Length <= MaxInlineLength,
            _ => true,
        };

    private static bool HasLongList(JsonElement value) =>
        value.ValueKind switch
        {
            JsonValueKind.Object => value.EnumerateObject().Any(field => HasLongList(field.Value)),
            JsonValueKind.Array => value.EnumerateArray().Count(ResultValues.IsNested) > MaxRowsInCell
                || value.EnumerateArray().Any(HasLongList),
            _ => false,
        };

    private void Add(string text) => _lines.Add(new(text));
}
