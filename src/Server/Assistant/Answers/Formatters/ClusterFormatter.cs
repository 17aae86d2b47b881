using System.Text.Json;
using Jarvis.Server.Assistant.Intents;
using Jarvis.Server.LanguageModels.ToolResults;
using Jarvis.Server.Platform.Formatting;

namespace Jarvis.Server.Assistant.Answers.Formatters;

/// <summary>Describes the current or past status of clusters.</summary>
internal sealed class ClusterFormatter(Intent.ToolCalls intent)
{
    public string DescribeClusters(JsonElement statusResult, JsonElement resources)
    {
        var summaries = statusResult.ReadRows().Select(DescribeCluster).ToList();
        if (summaries.Count == 0)
        {
            return "No cluster is connected yet. Add one under Settings.";
        }

        var topUsage = intent.Topic is Topic.Slow ? new RankingFormatter(intent).DescribeTopUsage(resources) : "";
        return $"{string.Join(' ', summaries)} {topUsage}".Trim();
    }

    public static string DescribePastState(JsonElement result)
    {
        var counts = result.ReadElement("guestsByStatus") is { } statusCounts
            ? DisplayFormat.List(statusCounts.EnumerateObject().Select(c => $"{c.Value} {c.Name}"))
            : "unknown";
        var nodes = result.ReadElement("nodes") is { } nodeStates
            ? nodeStates
                .EnumerateObject()
                .Where(n => n.Value.GetString() is not "online")
                .Select(n => $"{n.Name} was {n.Value}")
                .ToList()
            : [];
        return $"At {Timestamps.FormatExact(result.ReadTimestamp("at"))}{result.InCluster()} "
            + $"{(nodes.Count == 0 ? "all nodes were online" : DisplayFormat.List(nodes))}"
            + $"{(result.ReadBoolean("quorate") is false ? ", without quorum" : "")}; "
            + $"guests: {counts}.{(result.ReadRows("gaps") is { Count: > 0 } gaps ? $" {string.Join(' ', gaps.Select(g => g.GetString()))}" : "")}";
    }

    private string DescribeCluster(JsonElement result)
    {
        var name = result.ReadString(ClusterLabels.Property)
            ?? result.ReadString("name")
            ?? result.ReadString("cluster");
        if (result.ReadTimestamp("observedAt") is null)
        {
            return $"There is no data from {name} yet{(result.ReadString("error") is { } error ? $": {error.TrimEnd('.')}" : "")}.";
        }

        var quorum = result.ReadBoolean("quorate") switch
        {
            true => "it has quorum",
            false => "it has no quorum",
            _ => "its quorum status is unknown",
        };
        if (intent.Topic is Topic.Quorum)
        {
            return $"{name}: {quorum}; {DescribeOnlineNodes(result)}.";
        }

        if (intent.Topic is Topic.Version)
        {
            return $"{name} runs Proxmox VE {result.ReadString("version") ?? "(unknown version)"}.";
        }

        var guestCounts = result.ReadElement("guestsByStatus") is { } counts
            ? $"{DisplayFormat.Pluralize((int)(counts.ReadNumber("running") ?? 0), "guest")} running and "
                + $"{counts.EnumerateObject().Where(c => c.Name != "running").Sum(c => c.Value.GetInt32())} not running"
            : "";
        var facts = $"{DescribeOnlineNodes(result)}, {quorum}, {guestCounts}.";
        var health = result.ReadElement("health") ?? default;
        var problemCount = (int)(health.ReadNumber("problemCount") ?? 0);
        var problems = result
            .ReadRows("problems")
            .Take(DisplayFormat.MaxListedProblems)
            .Select(p => p.GetString())
            .ToList();
        var listed = string.Join(' ', problems);
        var more = problemCount > problems.Count ? $" And {problemCount - problems.Count} more." : "";
        var uncheckedCount = (int)(health.ReadNumber("uncheckedCount") ?? 0);
        var notChecked =
            uncheckedCount > 0 ? $" {DisplayFormat.Pluralize(uncheckedCount, "item")} could not be checked." : "";
        return health.ReadString("level")?.ToLowerInvariant() switch
        {
            "healthy" => $"All is well in {name}: {facts}{notChecked}",
            "checking" => $"The first checks of {name} have not finished yet. Cluster status: {facts}",
            "warning" or "critical" =>
                $"{DisplayFormat.Pluralize(problemCount, "problem")} in {name}: {listed}{more} Cluster status: {facts}{notChecked}",
            _ => $"The health of {name} is unknown. {listed}".TrimEnd(),
        };
    }

    private static string DescribeOnlineNodes(JsonElement result)
    {
        var nodes = result.ReadRows("nodes");
        var online = nodes.Count(n => n.ReadString("status")?.ToLowerInvariant() is "online");
        if (online != nodes.Count)
        {
            return $"{online} of {nodes.Count} nodes are online";
        }

        return online == 1 ? "its node is online" : $"all {online} nodes are online";
    }
}
