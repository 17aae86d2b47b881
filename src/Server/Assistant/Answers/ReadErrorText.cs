using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Jarvis.Server.Assistant.Loop;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Platform.Formatting;

namespace Jarvis.Server.Assistant.Answers;

/// <summary>
/// Words the errors of a lookup for a user. Tools report them for diagnosis, with the cluster's key and with the
/// request's method, path, address and status.
/// </summary>
internal static partial class ReadErrorText
{
    /// <summary>Rewrites the error of a failed call, or those of the sources that a completed call could not read.</summary>
    public static ToolAnswer Rewrite(ToolAnswer answer, IReadOnlyList<ClusterView> clusters)
    {
        if (answer is { Status: ToolStatus.Failed, Text: { } error })
        {
            return answer with { Text = NameClusters(RequestErrorText.Simplify(error), clusters) };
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

        if (row["what"] is JsonValue source && row["why"] is JsonValue reason)
        {
            var (label, cause) = DescribeSource(source.ToString(), reason.ToString(), clusters);
            row["what"] = label;
            row["why"] = cause;
        }
    }

    /// <summary>A source is a cluster's key, or a part of the cluster, as in "lab/pve1" and "lab pools".</summary>
    private static (string Label, string Cause) DescribeSource(
        string source,
        string reason,
        IReadOnlyList<ClusterView> clusters
    )
    {
        var parts = SourceName().Match(source);
        if (clusters.FirstOrDefault(c => c.Key == parts.Groups["key"].Value) is not { } cluster)
        {
            return (source, reason);
        }

        var label = ClusterLabels.Find(clusters, cluster.Key)!;
        var name = cluster.Header.Name;
        var cause = reason.StartsWith($"{name} ", StringComparison.Ordinal)
            ? $"The cluster{reason[name.Length..]}"
            : reason;
        return (parts.Groups["part"].Success ? $"{parts.Groups["part"].Value} in {label}" : label, cause);
    }

    /// <summary>A call that could read no source fails with "source: reason" for each of them.</summary>
    private static string NameClusters(string error, IReadOnlyList<ClusterView> clusters) =>
        SourcePrefix().Replace(error, match => $"{DescribeSource(match.Groups[1].Value, "", clusters).Label}: ");

    [GeneratedRegex(@"\A(?<key>[^/ ]+)(?:/(?<part>.+)| (?<part>pools|nodes|guests))?\z")]
    private static partial Regex SourceName();

    [GeneratedRegex(@"(?<!\S)(\S+): ")]
    private static partial Regex SourcePrefix();
}
