using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Server.Assistant.Answers;
using Jarvis.Server.Assistant.Intents.Coverage;
using Jarvis.Server.Assistant.Intents.Parsing;
using Jarvis.Server.LanguageModels.ToolResults;
using Jarvis.Server.Platform.Formatting;

namespace Jarvis.Server.Assistant.Intents.Calls;

/// <summary>Answers on which nodes a guest fits: "can I fit a 16 GB VM anywhere?"</summary>
internal static class CapacityQuery
{
    public static Intent.ToolCalls? Parse(
        Utterance message,
        IReadOnlyList<Token> tokens,
        IReadOnlyList<Mention> mentions
    )
    {
        var words = message.Corrected.Words;
        var sizes = ParseSizes(words).ToLookup(size => size.IsDisk, size => (double?)size.Bytes);
        var guest = sizes.Count == 0 ? mentions.FirstOrDefault(m => m.Guest is not null) : null;
        if (
            (sizes[false].FirstOrDefault() ?? guest?.Guest?.MaxMemory) is not { } memory
            || sizes.Any(group => group.Count() > 1)
            || !message.Lexicon.Find("capacity", tokens).Exists(m => m.IsKey)
        )
        {
            return null;
        }

        JsonObject arguments = new() { ["memory_mib"] = (long)Math.Ceiling(memory / (1L << 20)) };
        var cores = words
            .Zip(words.Skip(1))
            .Where(pair => pair.Second is "core" or "cores" or "cpu" or "cpus" or "vcpu" or "vcpus" or "processors")
            .Select(pair => (double?)QuantityParser.ParseNumber(pair.First))
            .FirstOrDefault();
        if ((cores ?? guest?.Guest?.MaxCpu) is { } count)
        {
            arguments["cores"] = (long)Math.Ceiling(count);
        }

        var disk = sizes[true].FirstOrDefault();
        if (disk is { } diskBytes)
        {
            arguments["disk_gib"] = (long)Math.Ceiling(diskBytes / (1L << 30));
            arguments["container"] = words.Any(w => w is "container" or "ct" or "lxc");
        }

        var node = mentions.FirstOrDefault(m => m.Node is not null)?.Node?.Name;
        return new([new("find_guest_placement", arguments)], Topic.Capacity, guest?.Exact ?? true)
        {
            Target = guest,
            ExtraFacets = disk is null ? ["capacity"] : ["capacity", "capacity.disk"],
            Focus = new()
            {
                Node = node,
                RequiredMemory = memory,
                UsedNames = node is null ? [] : [node],
            },
        };
    }

    public static string Describe(Intent.ToolCalls intent, JsonElement placement)
    {
        var guest = intent.Topic is Topic.Capacity ? intent.Target?.Guest : null;
        var required = intent.Focus.RequiredMemory ?? (long?)intent.Requests[0].Arguments["memory_mib"] << 20;
        // The memory of a running guest is already part of its own node's usage.
        var ownNode = guest?.Status is Jarvis.Server.Clusters.State.GuestStatus.Running ? guest.Node : null;
        if (ownNode is not null && intent.Focus.Node == ownNode)
        {
            return $"{guest!.Name} already runs on {ownNode}.";
        }

        var nodes = placement
            .ReadRows()
            .Where(r => guest is null || r.ReadString("cluster") == intent.Target!.Cluster)
            .Where(r =>
                intent.Focus.Node is null ? r.ReadString("node") != ownNode : r.ReadString("node") == intent.Focus.Node
            )
            .ToLookup(r => r.ReadBoolean("fits"));
        if (nodes.Count == 0)
        {
            return "There is no other node.";
        }

        var subject = guest is null
            ? $"A guest with {Sizes.Format(required)} of memory"
            : $"{guest.Name} ({Sizes.Format(required)})";
        var othersSubject = nodes.Contains(true) ? "It" : subject;
        string?[] sentences =
        [
            nodes.Contains(true) ? $"{subject} fits on {DisplayFormat.List(nodes[true].Select(DescribeFit))}." : null,
            nodes.Contains(false)
                ? $"{othersSubject} does not fit on {DisplayFormat.List(nodes[false].Select(DescribeFit))}."
                : null,
            nodes.Contains(null)
                ? $"No data for {DisplayFormat.List(nodes[null].Select(r => r.ReadString("node") + r.InCluster()))}."
                : null,
            intent.Requests[0].Arguments.ContainsKey("disk_gib") ? null : "Disk space was not checked.",
        ];
        return string.Join(' ', sentences.OfType<string>());
    }

    /// <summary>Lists nodes with their status, CPU usage and free memory, and the total memory.</summary>
    public static string DescribeNodes(IReadOnlyList<JsonElement> nodes)
    {
        var known = nodes.Where(r => GetFreeMemory(r) is not null).ToList();
        var used = known.Sum(r => r.ReadNumber("memoryBytes"));
        var size = known
            .Where(r => r.ReadNumber("memoryFraction") > 0)
            .Sum(r => r.ReadNumber("memoryBytes") / r.ReadNumber("memoryFraction"));
        var free = known.Sum(GetFreeMemory);
        var list = nodes.Select(r =>
            GetFreeMemory(r) is { } bytes
                ? $"{r.ReadLabelledName()} (online, CPU {DisplayFormat.Percent(r.ReadNumber("cpuFraction"))}, "
                    + $"memory {DisplayFormat.Percent(r.ReadNumber("memoryFraction"))}, {Sizes.Format(bytes)} free)"
                : $"{r.ReadLabelledName()} ({r.ReadString("status")})"
        );
        var total =
            known.Count > 1
                ? $" The online nodes use {DisplayFormat.Usage(used, size)} of memory, and {Sizes.Format(free)} is free."
                : "";
        return $"{DisplayFormat.List(list)}.{total}";
    }

    private static string DescribeFit(JsonElement node)
    {
        string?[] details =
        [
            node.ReadBoolean("fits") is true
                ? $"{Sizes.Format(node.ReadNumber("availableMemoryBytes"))} available"
                : null,
            node.ReadBoolean("fits") is true && node.ReadString("storage") is { } storage ? $"disk on {storage}" : null,
            .. node.ReadRows("problems").Concat(node.ReadRows("warnings")).Select(text => text.ToString()),
        ];
        return $"{node.ReadString("node")}{node.InCluster()} ({string.Join("; ", details.OfType<string>())})";
    }

    /// <summary>A size is a disk size if "disk" or a synonym follows it.</summary>
    private static IEnumerable<(double Bytes, bool IsDisk)> ParseSizes(IReadOnlyList<string> words)
    {
        while (QuantityParser.ParseSize(words) is { } size)
        {
            words = [.. words.Skip(size.At + 1)];
            var following = words.Take(3).TakeWhile(w => w is not ("and" or "with") && !w.Any(char.IsAsciiDigit));
            yield return (size.Bytes, following.Any(w => w is "disk" or "storage" or "drive"));
        }
    }

    private static double? GetFreeMemory(JsonElement node) =>
        node.ReadString("status") is "online" ? node.ReadNumber("availableMemoryBytes") : null;
}
