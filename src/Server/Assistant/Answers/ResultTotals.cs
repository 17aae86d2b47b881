using System.Text.Json;
using Jarvis.Server.LanguageModels.ToolResults;
using Jarvis.Server.Platform.Formatting;

namespace Jarvis.Server.Assistant.Answers;

/// <summary>Reads what is missing from a list that a tool returned.</summary>
internal static class ResultTotals
{
    public static int CountOmittedRows(this JsonElement result) => (int)(result.ReadNumber("notShown") ?? 0);

    /// <summary>Returns a sentence about the sources that the tool could not read, or an empty string.</summary>
    public static string DescribeUnavailable(this JsonElement result)
    {
        var sources = result.ReadRows("unread").Select(row => row.ReadString("source") ?? "").ToList();
        return sources.Count > 0 ? $" Could not read {DisplayFormat.List(sources)}." : "";
    }
}
