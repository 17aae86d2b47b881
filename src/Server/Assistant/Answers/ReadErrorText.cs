using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Server.Assistant.Loop;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Platform.Formatting;

namespace Jarvis.Server.Assistant.Answers;

/// <summary>
/// Words the errors of a lookup for a user. Tools report them for diagnosis, with the cluster's key and with the
/// request's method, path, address and status.
/// </summary>
internal static class ReadErrorText
{
    /// <summary>Rewrites the error of a failed call, or those of the sources that a completed call could not read.</summary>
    public static ToolAnswer Rewrite(ToolAnswer answer, IReadOnlyList<ClusterView> clusters)
    {
        if (answer is { Status: ToolStatus.Failed, Text: { } error })
        {
            return answer with { Text = RequestErrorText.Simplify(error) };
        }

        if (answer.Result is not { } result)
        {
            return answer;
        }

        var root = JsonSerializer.SerializeToNode(result);
        Rewrite(root, clusters);
        return answer with { Result = JsonSerializer.SerializeToElement(root) };
    }

    private static void Rewrite(JsonNode? node, IReadOnlyList<ClusterView> clusters)
    {
        if (node is JsonArray rows)
        {
            foreach (var item in rows)
            {
                Rewrite(item, clusters);
            }
        }

        if (node is not JsonObject row)
        {
            return;
        }

        foreach (var (name, value) in row.ToList())
        {
            // Text with several lines is the content of a file or a log.
            if (value?.GetValueKind() is JsonValueKind.String && !value.ToString().Contains('\n'))
            {
                row[name] = RequestErrorText.Simplify(value.ToString());
            }
            else
            {
                Rewrite(value, clusters);
            }
        }

        if (row["what"] is JsonValue source && row["why"] is JsonValue)
        {
            row["what"] = ClusterNames.DescribeSource(clusters, source.ToString());
        }
    }
}
