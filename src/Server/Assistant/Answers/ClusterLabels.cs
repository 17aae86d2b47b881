using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Server.Assistant.Intents;
using Jarvis.Server.Assistant.Loop;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.LanguageModels.ToolResults;

namespace Jarvis.Server.Assistant.Answers;

/// <summary>Adds the name of its cluster to each row of an answer.</summary>
internal static class ClusterLabels
{
    /// <summary>The property that <see cref="AddToRows"/> adds.</summary>
    public const string Property = "clusterLabel";

    /// <summary>Labels every object of the result that belongs to a cluster, for <see cref="InCluster"/>.</summary>
    public static ToolAnswer AddToRows(ToolAnswer answer, ToolCallRequest? call, IReadOnlyList<ClusterView> clusters)
    {
        if (answer.Result is not { } result)
        {
            return answer;
        }

        var root = JsonSerializer.SerializeToNode(result);
        Label(root, call?.Arguments["cluster"]?.ToString());
        return answer with { Result = JsonSerializer.SerializeToElement(root) };

        void Label(JsonNode? node, string? requested)
        {
            if (node is JsonArray rows)
            {
                foreach (var row in rows)
                {
                    Label(row, null);
                }
            }
            else if (node is JsonObject row)
            {
                foreach (var (_, value) in row)
                {
                    Label(value, null);
                }

                if (ClusterNames.Find(clusters, row["cluster"]?.ToString() ?? requested) is { } label)
                {
                    row[Property] = label;
                }
            }
        }
    }

    /// <summary>Returns " in Office" for a labelled row, and otherwise an empty string.</summary>
    public static string InCluster(this JsonElement row) => row.ReadString(Property) is { } label ? $" in {label}" : "";

    /// <summary>Returns a labelled row's text with its cluster in front, as in "Office: pve1 is offline."</summary>
    public static string PrefixCluster(this JsonElement row, string text) =>
        row.ReadString(Property) is { } label ? $"{label}: {text}" : text;

    /// <summary>Returns the row's name, with its cluster if the row is labelled.</summary>
    public static string ReadLabelledName(this JsonElement row) => row.ReadString("name") + row.InCluster();
}
