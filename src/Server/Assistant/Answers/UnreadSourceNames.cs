using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Server.Assistant.Loop;
using Jarvis.Server.Clusters.State;

namespace Jarvis.Server.Assistant.Answers;

/// <summary>Names the sources that a lookup could not read for a user. Tools report them with the cluster's key.</summary>
internal static class UnreadSourceNames
{
    public static ToolAnswer Apply(ToolAnswer answer, IReadOnlyList<ClusterView> clusters)
    {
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

        foreach (var (_, value) in row)
        {
            Rewrite(value, clusters);
        }

        if (row["source"] is JsonValue source && row["reason"] is JsonValue)
        {
            row["source"] = ClusterNames.DescribeSource(clusters, source.ToString());
        }
    }
}
