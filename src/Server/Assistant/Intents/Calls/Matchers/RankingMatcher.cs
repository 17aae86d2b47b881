using Jarvis.Server.Assistant.Intents.Parsing;
using Jarvis.Server.Clusters.State;

namespace Jarvis.Server.Assistant.Intents.Calls.Matchers;

/// <summary>Matches questions about the highest or lowest usage, or usage beyond a threshold.</summary>
internal sealed class RankingMatcher(QueryContext context)
{
    private static readonly string[] CapacityPhrases = WordLists.Get("capacity-phrases");
    private static readonly string[] HighestWords = WordLists.Get("highest-words");
    private static readonly string[] TopUsagePhrases = WordLists.Get("top-usage-phrases");
    private static readonly string[] CpuLoadWords = WordLists.Get("cpu-load-words");

    public Intent.ToolCalls? MatchRanking()
    {
        var threshold = QuantityParser.ParseThreshold(context.Input);
        var asksForCapacity =
            context.Input.HasPhrase(CapacityPhrases) && context.Input.HasAny("which", "where", "what")
            || context.Input.HasAny("where")
                && context.Input.HasAny("put", "place", "free")
                && !context.Input.HasAny("disk", "storage", "space");
        var asksAboutShortage =
            context.Guest is null
            && context.Input.HasAny("memory", "ram", "cpu")
            && context.Input.HasPhrase(
                "low on",
                "out of",
                "short on",
                "short of",
                "tight on",
                "enough memory",
                "enough ram"
            )
            && !context.Input.HasAny("vm", "vms", "guest", "guests", "container", "containers");
        var wantsLowest = context.Input.HasAny("least", "lowest", "idle", "idlest", "smallest", "lightest");
        var wantsHighest =
            asksAboutShortage
            || context.Input.HasAny(HighestWords)
            || context.ParseThroughputMeasure() is not null && context.Input.StartsWithAny("what", "who", "which")
            || context.Input.HasPhrase(TopUsagePhrases)
            || AsksForTopConsumer();
        if (
            !wantsLowest && !wantsHighest && !asksForCapacity && threshold is null
            || context.Guest is not null && context.Node is null
        )
        {
            return null;
        }

        // The resource with the most free capacity is the one with the lowest usage.
        wantsLowest =
            asksForCapacity || wantsLowest ^ context.Input.HasAny("free", "available", "spare", "headroom", "left");
        var measure = context.ParseThroughputMeasure() ?? ParseUsageMeasure(asksForCapacity);
        var nodes =
            (
                asksAboutShortage
                || context.Input.HasAny("node", "nodes", "host", "hosts", "server", "servers")
                || asksForCapacity && context.Input.HasAny("where")
            ) && context.Node is null;
        var storages =
            context.Input.HasAny("storage", "storages", "pool", "pools")
            && measure is Topic.Disk
            && !context.Input.HasAny("vm", "vms", "guest", "guests", "container", "containers", "what");
        var kind = (nodes, storages) switch
        {
            (true, _) => "node",
            (_, true) => "storage",
            _ => "vm",
        };
        if (kind is "storage" && (threshold is not null || wantsHighest))
        {
            return QueryContext.BuildRead("get_storage", Topic.Full, null, []) with
            {
                Focus = new() { Threshold = threshold },
            };
        }

        if (asksForCapacity && kind is "vm")
        {
            return null;
        }

        if (
            measure is Topic.Memory
            && threshold is null
            && !context.Input.HasAny("memory", "ram", "resources")
            && kind == "vm"
            && !context.Input.HasAny("biggest", "largest", "smallest", "most", "top", "hungriest", "least")
        )
        {
            return null;
        }

        return QueryContext.BuildRead(
            "get_cluster_resources",
            Topic.Ranking,
            context.Node,
            new() { ["type"] = kind }
        ) with
        {
            Focus = new()
            {
                Node = context.Node?.Node?.Name,
                LowestFirst = wantsLowest,
                Measure = measure,
                Type = ParseGuestType(),
                Threshold = threshold,
                MaxResults = ParseRankingCount()
                    ?? QuantityParser.ParseNumberBefore(context.Input, "vms", "containers", "guests"),
            },
        };
    }

    private Topic ParseUsageMeasure(bool asksForCapacity)
    {
        if (context.Input.HasAny(CpuLoadWords))
        {
            return Topic.Cpu;
        }

        if (context.Input.HasAny("disk", "space", "storage", "storages", "full") && !asksForCapacity)
        {
            return Topic.Disk;
        }

        return Topic.Memory;
    }

    // "What is hammering the cpu?"
    private bool AsksForTopConsumer() =>
        context.Guest is null
        && context.Input.HasAny("what", "who", "which")
        && context.Input.HasAny("cpu", "memory", "ram")
        && context.Input.Words.Any(w =>
            w.Length > 5
            && w.EndsWith("ing", StringComparison.Ordinal)
            && !w.EndsWith("thing", StringComparison.Ordinal)
            && w is not ("running" or "doing")
        );

    // "Top 5", "the 3 biggest".
    private int? ParseRankingCount()
    {
        var index = context
            .Input.Words.ToList()
            .FindIndex(w => w is "top" or "biggest" or "largest" or "busiest" or "smallest");
        if (index < 0)
        {
            return null;
        }

        var count = QuantityParser.ParseNumber(context.Input.Words.ElementAtOrDefault(index + 1) ?? "")
            ?? QuantityParser.ParseNumber(context.Input.Words.ElementAtOrDefault(index - 1) ?? "");
        return count is >= 1 and <= 50 ? (int)count : null;
    }

    private GuestType? ParseGuestType()
    {
        if (context.Input.HasAny("vm", "vms"))
        {
            return GuestType.Vm;
        }

        return context.Input.HasAny("container", "containers", "lxc", "lxcs") ? GuestType.Container : null;
    }
}
