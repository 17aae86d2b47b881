using System.Text.Json;
using Jarvis.Server.Assistant.Intents;
using Jarvis.Server.Assistant.Intents.Calls;
using Jarvis.Server.Assistant.Loop;
using Jarvis.Server.LanguageModels.ToolResults;
using Jarvis.Server.Platform.Formatting;

namespace Jarvis.Server.Assistant.Answers.Formatters;

/// <summary>Describes lists, counts and search results of resources.</summary>
internal sealed class ResourceListFormatter(Intent.ToolCalls intent)
{
    public string DescribeResources(JsonElement result)
    {
        var rows = result.ReadRows();
        var kind = rows.Count > 0 ? rows[0].ReadString("type") ?? "vm" : "vm";
        var noun = kind switch
        {
            "node" => "node",
            "storage" => "storage",
            "pool" => "pool",
            _ => "guest",
        };
        if (intent.Topic is Topic.Ranking or Topic.Slow)
        {
            return new RankingFormatter(intent).DescribeTopUsage(result) + result.DescribeUnavailable();
        }

        if (rows.Count == 0)
        {
            return $"There are no {noun}s.{result.DescribeUnavailable()}";
        }

        var total = rows.Count + (int)(result.ReadNumber("notShown") ?? 0);
        if (intent.Topic is Topic.Count)
        {
            var running = kind is "vm" ? $", {result.CountRunning()} of them running" : "";
            return $"There {(total == 1 ? "is" : "are")} {DisplayFormat.Pluralize(total, noun)}{running}.{result.DescribeUnavailable()}";
        }

        if (kind is "node")
        {
            return $"{DisplayFormat.Pluralize(total, noun)}: {CapacityQuery.DescribeNodes(rows)}{result.DescribeTruncation()}{result.DescribeUnavailable()}";
        }

        var names = kind is "vm"
            ? result.DescribeGuestsByStatus(30)
            : DisplayFormat.List(rows.Select(FormatResource), DisplayFormat.MaxListed, result.CountOmittedRows());
        return $"{DisplayFormat.Capitalize(DisplayFormat.Pluralize(total, noun))}: {names}.{result.DescribeUnavailable()}";

        static string FormatResource(JsonElement row) =>
            row.ReadLabelledName()
            + (row.ReadString("status") is { } status and not ("available" or "online") ? $" ({status})" : "");
    }

    public string DescribeGuestList(IReadOnlyList<JsonElement> rows, int notShown, List<ToolAnswer> answers)
    {
        var unavailableNote = string.Concat(
            answers.Select(a => a.Result!.Value.DescribeUnavailable()).Distinct(StringComparer.Ordinal)
        );
        var noun = answers switch
        {
            { Count: > 1 } => "guest",
            [{ Tool: "get_vms" }] => "VM",
            _ => "container",
        };
        var arguments = intent.Requests[0].Arguments;
        var filters =
            (arguments["status"] is { } status ? $" {status}" : "")
            + (arguments["node"] is { } node ? $" on {node}" : "")
            + (arguments["tag"] is { } tag ? $" with the tag {tag}" : "")
            + (arguments["pool"] is { } pool ? $" in the pool {pool}" : "");
        var total = rows.Count + notShown;
        if (total == 0)
        {
            return $"There are no {noun}s{filters}.{unavailableNote}";
        }

        var runningCount = answers.Sum(a => a.Result!.Value.CountRunning());
        var running = arguments["status"] is null ? $", {runningCount} running" : "";
        var summary = $"{DisplayFormat.Capitalize(DisplayFormat.Pluralize(total, noun))}{filters}{running}";
        if (intent.Topic is Topic.Count)
        {
            return $"{summary}.{unavailableNote}";
        }

        var names = rows.OrderBy(r => r.ReadString("name"), StringComparer.OrdinalIgnoreCase).Select(FormatGuest);
        return $"{summary}: {DisplayFormat.List(names, 20, notShown)}.{unavailableNote}";

        string FormatGuest(JsonElement row)
        {
            var name = row.ReadLabelledName();
            if (
                intent.Focus.Templates.Any(t =>
                    t.Cluster == row.ReadString("cluster") && t.Guest.Vmid == row.ReadNumber("vmid")
                )
            )
            {
                return $"{name} (template)";
            }

            return row.ReadString("status") is "running" || arguments["status"] is not null
                ? name
                : $"{name} ({row.ReadString("status")})";
        }
    }

    public static string DescribeSearchResults(JsonElement result)
    {
        var rows = result.ReadRows();
        return rows.Count == 0
            ? $"I found no matches.{result.DescribeUnavailable()}"
            : $"I found {DisplayFormat.List(rows.Select(FormatMatch), 8, result.CountOmittedRows())}.{result.DescribeUnavailable()}";

        static string FormatMatch(JsonElement row)
        {
            var kind = row.ReadString("kind");
            var id = kind is "guest" ? $" {row.ReadString("id")}" : "";
            var location = kind is not "node" && row.ReadString("node") is { } node ? $" on {node}" : "";
            return $"{row.ReadString("name")} ({kind}{id}{location}{row.InCluster()})";
        }
    }
}
