using System.Text.Json;
using Jarvis.Server.LanguageModels.ToolResults;
using Jarvis.Server.Platform.Formatting;
using Jarvis.Server.Platform.Http;

namespace Jarvis.Server.Assistant.Answers.Formatters;

/// <summary>Describes the recommendations of the health check, and updates of Jarvis itself.</summary>
internal static class RecommendationFormatter
{
    private const int MaxListed = 10;

    public static string DescribeRecommendations(JsonElement result)
    {
        var rows = result.ReadRows();
        if (rows.Count == 0)
        {
            return $"I found no open recommendation.{result.DescribeUnavailable()}";
        }

        var count = rows.Count + result.CountOmittedRows();
        var lines = rows.Take(MaxListed).Select(row => $"- {row.PrefixCluster(DescribeRow(row))}");
        var more = count > MaxListed ? $"And {count - MaxListed} more. " : "";
        return $"{DisplayFormat.Pluralize(count, "recommendation is", "recommendations are")} open:\n\n"
            + $"{string.Join('\n', lines)}\n\n"
            + $"{more}[Problems]({DashboardLinks.Problems}) has the fixes.{result.DescribeUnavailable()}";
    }

    public static string DescribeJarvisUpdate(JsonElement result)
    {
        var version = $"This is Jarvis {result.ReadString("version")}";
        var manual = $"[Upgrading]({DashboardLinks.Manual("guide--upgrading")}) has the steps.";
        return (result.ReadString("update"), result.ReadString("unknownBecause")) switch
        {
            ({ } update, _) => $"{version}, and {update} is available. {manual}",
            (_, { } reason) => $"{version}. I cannot tell whether there is a newer one: {reason} {manual}",
            _ => $"{version}, the newest version in apt's lists.",
        };
    }

    private static string DescribeRow(JsonElement row) =>
        row.ReadNumber("count") is > 1 and var count
            ? $"{row.ReadString("title")} ({DisplayFormat.Pluralize((int)count, "finding")})."
            : DisplayFormat.Sentence(row.ReadRows("summaries")[0].GetString());
}
