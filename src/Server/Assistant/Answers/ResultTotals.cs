using System.Text.Json;
using Jarvis.Server.LanguageModels.ToolResults;
using Jarvis.Server.Platform.Formatting;

namespace Jarvis.Server.Assistant.Answers;

/// <summary>Counts for chat answers. Tools return a limited number of rows, so the row count is not the total.</summary>
internal static class ResultTotals
{
    public static int CountOmittedRows(this JsonElement result) => (int)(result.ReadNumber("notShown") ?? 0);

    /// <summary>Uses the tool's totals if it omitted rows.</summary>
    public static Dictionary<string, int> CountByStatus(this JsonElement result) =>
        result.ReadElement("totalsByStatus") is { } totals
            ? totals.EnumerateObject().ToDictionary(total => total.Name, total => total.Value.GetInt32())
            : result.ReadRows().CountBy(row => row.ReadString("status") ?? "unknown").ToDictionary();

    public static int CountRunning(this JsonElement result) => result.CountByStatus().GetValueOrDefault("running");

    /// <summary>Returns a sentence for an answer that is based on only some of the rows, or an empty string.</summary>
    public static string DescribeTruncation(this JsonElement result) =>
        result.CountOmittedRows() is > 0 and var omitted
            ? $" This covers only {result.ReadRows().Count} of "
                + $"{DisplayFormat.Pluralize(result.ReadRows().Count + omitted, "entry", "entries")}."
            : "";

    /// <summary>Returns a sentence about the sources that the tool could not read, or an empty string.</summary>
    public static string DescribeUnavailable(this JsonElement result)
    {
        var sources = result
            .ReadRows("unread")
            .Select(r => $"{r.ReadString("source")}: {r.ReadString("reason")}")
            .ToList();
        return sources.Count > 0 ? $" Could not read {JoinLimited(" ", sources, DisplayFormat.MaxListedProblems)}" : "";
    }

    /// <summary>Lists the guests of each status with the status's total.</summary>
    public static string DescribeGuestsByStatus(this JsonElement result, int maxNames)
    {
        var names = result
            .ReadRows()
            .ToLookup(row => row.ReadString("status") ?? "unknown", row => row.ReadLabelledName());
        return DisplayFormat.List(result.CountByStatus().OrderByDescending(total => total.Value).Select(Describe));

        string Describe(KeyValuePair<string, int> total)
        {
            var shown = names[total.Key].ToList();
            return shown.Count == 0
                ? $"{total.Value} {total.Key}"
                : $"{total.Value} {total.Key} ({DisplayFormat.List(shown, maxNames, total.Value - shown.Count)})";
        }
    }

    /// <summary>Joins the first items and counts the rest.</summary>
    public static string JoinLimited(string separator, IEnumerable<string> items, int maxItems)
    {
        var all = items.ToList();
        var more = all.Count > maxItems ? $"{separator}And {all.Count - maxItems} more." : "";
        return string.Join(separator, all.Take(maxItems)) + more;
    }
}
