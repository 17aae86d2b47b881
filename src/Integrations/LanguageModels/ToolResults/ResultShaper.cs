using System.Globalization;
using System.Text.Json;
using Jarvis.Platform.Core;

namespace Jarvis.Integrations.LanguageModels;

/// <summary>
/// Shapes any tool's JSON result for a model: first a summary of the problems, then the data without empty fields. In a
/// long result, rows without a problem move behind the overview, where <c>read_more</c> reaches them.
/// </summary>
internal static class ResultShaper
{
    /// <summary>With its delimiters, a result of this length takes about 1,500 tokens.</summary>
    private const int MaxWholeLength = 5_700;

    /// <summary>Leaves room for the names of the rows that are left out.</summary>
    private const int OverviewLength = 4_700;
    private const int MaxNamesLength = 400;
    private const int MinRowsPerList = 5;
    private const int MaxPlainLength = 200;

    /// <param name="result">The tool's result.</param>
    /// <param name="keepsAllRows">Whether the overview must hold every row, however long it gets.</param>
    public static ResultText Shape(JsonElement result, bool keepsAllRows = false)
    {
        var problems = string.Join('\n', ProblemFinder.Summarize(result));
        if (problems.Length == 0 && IsPlain(result))
        {
            var fields = ResultValues.GetFields(result).Select(field => field.ToString());
            return ResultText.Create("", $"{{{string.Join(',', fields)}}}");
        }

        var lines = ResultWriter.Write(result);
        var byDetail = lines.ToLookup(line =>
            !keepsAllRows && line.List is { } list && ResultFields.IsDetail(list.Name)
        );
        var isShort = problems.Length + byDetail[false].Sum(GetLength) <= MaxWholeLength;
        var leftOut =
            keepsAllRows || isShort ? [] : SelectLeftOut([.. byDetail[false]], OverviewLength - problems.Length);
        leftOut.AddRange(byDetail[true]);
        var byList = leftOut.ToLookup(line => line.List!);
        var rest = byList.SelectMany(rows =>
            rows.Key.Header.Prepend($"{rows.Key.Name}, continued:").Concat(rows.Select(row => row.Text))
        );
        return ResultText.Create(problems, string.Join('\n', GetOverview(lines, byList)), string.Join('\n', rest));
    }

    /// <summary>A few simple values gain nothing from shaping, and stay JSON.</summary>
    private static bool IsPlain(JsonElement result) =>
        result.ValueKind is JsonValueKind.Object
        && !ResultValues.IsEmpty(result)
        && !result.EnumerateObject().Any(field => ResultValues.IsNested(field.Value) || ResultValues.IsSize(field.Name))
        && result.GetRawText() is { Length: <= MaxPlainLength } json
        && !json.Contains('\\');

    /// <summary>The lists take turns, so that a long list cannot displace the others.</summary>
    private static List<ResultLine> SelectLeftOut(IReadOnlyList<ResultLine> lines, int maxLength)
    {
        var length = lines.Where(line => line.List is null).Sum(GetLength);
        List<ResultLine> leftOut = [];
        foreach (var row in lines.Where(line => line.List is not null).OrderBy(line => line.Index))
        {
            length += GetLength(row);
            if (length > maxLength && row.Index >= MinRowsPerList)
            {
                leftOut.Add(row);
            }
        }

        return leftOut;
    }

    private static IEnumerable<string> GetOverview(
        IReadOnlyList<ResultLine> lines,
        ILookup<ResultList, ResultLine> leftOut
    )
    {
        foreach (var line in lines)
        {
            var firstLeftOut = line.List is null ? null : leftOut[line.List].FirstOrDefault();
            if (firstLeftOut is null || line.Index < firstLeftOut.Index)
            {
                yield return line.Text;
            }
            else if (line.Index == firstLeftOut.Index)
            {
                yield return DescribeLeftOut([.. leftOut[line.List!]]);
            }
        }
    }

    private static string DescribeLeftOut(List<ResultLine> rows)
    {
        var length = 0;
        var names = rows.Select(row => row.Label).OfType<string>().Distinct().ToList();
        var shown = names.TakeWhile(name => (length += name.Length + 2) <= MaxNamesLength).ToList();
        var text = $"Left out here: {Plural.Format(rows.Count, "row")}";
        if (shown.Count == 0 || ResultFields.IsDetail(rows[0].List!.Name))
        {
            return text;
        }

        var more = names.Count - shown.Count;
        var suffix = more > 0 ? string.Create(CultureInfo.InvariantCulture, $"; and {more} more") : "";
        return $"{text}: {string.Join("; ", shown)}{suffix}";
    }

    private static int GetLength(ResultLine line) => line.Text.Length + 1;
}
