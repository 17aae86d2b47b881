using System.Text.Json;
using Jarvis.Server.Assistant.Intents;
using Jarvis.Server.LanguageModels.ToolResults;
using Jarvis.Server.Platform.Formatting;

namespace Jarvis.Server.Assistant.Answers.Formatters;

/// <summary>Ranks resources by usage.</summary>
internal sealed class RankingFormatter(Intent.ToolCalls intent)
{
    /// <summary>Describes the resources with the highest or lowest usage, or those that cross a threshold.</summary>
    public string DescribeTopUsage(JsonElement result) => DescribeRanking(result) + result.DescribeTruncation();

    private string DescribeRanking(JsonElement result)
    {
        var focus = intent.Focus;
        var field = focus.Measure switch
        {
            Topic.Cpu => "cpuFraction",
            Topic.Disk => "diskFraction",
            Topic.Network => "networkRate",
            Topic.Disks => "diskRate",
            _ => "memoryFraction",
        };
        var rows = result
            .ReadRows()
            .Where(r =>
                r.ReadNumber(field) is not null
                && (focus.Node is null || r.ReadString("node") == focus.Node)
                && focus.GuestIds?.Contains($"{r.ReadString("cluster")}/{r.ReadString("id")}") is not false
                && r.ReadString("status") is "running" or "online" or "available"
            )
            .ToList();
        if (rows.Count == 0)
        {
            return focus.Measure is Topic.Disk
                ? "Disk usage is only available for running containers, and there are none here."
                : "Nothing is running there.";
        }

        // Memory is ranked by bytes where available: half of a large guest is more than all of a small one.
        double GetSortValue(JsonElement r) =>
            (
                focus.Measure is Topic.Memory
                && focus.Threshold is not { IsFraction: true }
                && r.ReadString("type") is not "node"
                    ? r.ReadNumber("memoryBytes")
                    : null
            )
            ?? r.ReadNumber(field)
            ?? 0;
        string FormatUsage(JsonElement r)
        {
            if (focus.Measure is Topic.Network or Topic.Disks)
            {
                return $"{Sizes.Format(r.ReadNumber(field))}/s";
            }

            if (focus.Measure is Topic.Memory && r.ReadNumber("memoryBytes") is { } bytes)
            {
                return $"{Sizes.Format(bytes)} ({DisplayFormat.Percent(r.ReadNumber(field))})";
            }

            return DisplayFormat.Percent(r.ReadNumber(field));
        }
        var metricName = focus.Measure switch
        {
            Topic.Cpu => "CPU",
            Topic.Disk => "disk space",
            Topic.Network => "network bandwidth",
            Topic.Disks => "disk I/O",
            _ => "memory",
        };
        var sorted = (focus.LowestFirst ? rows.OrderBy(GetSortValue) : rows.OrderByDescending(GetSortValue)).ToList();
        if (focus.Threshold is { } threshold)
        {
            var matching = sorted
                .Where(r =>
                    threshold.IsUpperLimit ? GetSortValue(r) < threshold.Value : GetSortValue(r) > threshold.Value
                )
                .ToList();
            var limit = threshold.IsFraction ? DisplayFormat.Percent(threshold.Value) : Sizes.Format(threshold.Value);
            var condition = $"{(threshold.IsUpperLimit ? "less" : "more")} than {limit} of {metricName}";
            if (matching.Count == 0)
            {
                return threshold.IsUpperLimit
                    ? $"Nothing uses {condition}; the lowest usage is {FormatUsage(rows.MinBy(GetSortValue))}."
                    : $"Nothing uses {condition}; the highest usage is {FormatUsage(rows.MaxBy(GetSortValue))}.";
            }

            var names = DisplayFormat.List(matching.Select(r => $"{r.ReadLabelledName()} with {FormatUsage(r)}"));
            return $"{names} {(matching.Count == 1 ? "uses" : "use")} {condition}.";
        }

        var first = sorted[0];
        if (focus is { LowestFirst: true, Measure: Topic.Memory } && first.ReadString("type") is "node")
        {
            // The user wants the node with the most free memory, not the one with the lowest usage.
            static double? GetFreeMemory(JsonElement r) => r.ReadNumber("availableMemoryBytes");
            var free = rows.Where(r => GetFreeMemory(r) is not null).OrderByDescending(GetFreeMemory).ToList();
            if (free.Count > 0)
            {
                var others = free.Skip(1)
                    .Take(3)
                    .Select(r => $"{r.ReadLabelledName()} with {Sizes.Format(GetFreeMemory(r))}");
                return $"{free[0].ReadLabelledName()} has the most memory free: {Sizes.Format(GetFreeMemory(free[0]))}."
                    + (free.Count > 1 ? $" Next: {DisplayFormat.List(others)}." : "");
            }
        }

        var runnersUp = sorted
            .Skip(1)
            .Take((focus.MaxResults ?? 4) - 1)
            .Select(r => $"{r.ReadLabelledName()} with {FormatUsage(r)}")
            .ToList();
        return $"{first.ReadLabelledName()} {(focus.Measure is Topic.Disks ? "has" : "uses")} the "
            + $"{(focus.LowestFirst ? "least" : "most")} {metricName}{(focus.Node is { } node ? $" on {node}" : "")}: "
            + $"{FormatUsage(first)}{(rows.Count > 1 ? "" : "; nothing else runs there")}."
            + (runnersUp.Count > 0 ? $" Next: {DisplayFormat.List(runnersUp)}." : "");
    }
}
