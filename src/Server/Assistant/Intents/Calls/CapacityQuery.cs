using System.Text.Json;
using Jarvis.Server.Assistant.Intents.Coverage;
using Jarvis.Server.Assistant.Intents.Parsing;
using Jarvis.Server.Assistant.Intents.Responses;

namespace Jarvis.Server.Assistant.Intents.Calls;

/// <summary>Answers which nodes have enough free memory for a guest: "can I fit a 16 GB VM anywhere?"</summary>
internal static class CapacityQuery
{
    public static Intent.ToolCalls? Parse(
        Utterance message,
        IReadOnlyList<Token> tokens,
        IReadOnlyList<Mention> mentions
    )
    {
        var size = QuantityParser.ParseSize(message.Corrected.Words);
        var guest = size is null ? mentions.FirstOrDefault(m => m.Guest is not null) : null;
        var required = size?.Bytes ?? guest?.Guest?.MaxMemory;
        if (required is null || !message.Lexicon.Find("capacity", tokens).Exists(m => m.IsKey))
        {
            return null;
        }

        var node = mentions.FirstOrDefault(m => m.Node is not null)?.Node?.Name;
        return new([new("get_cluster_resources", new() { ["type"] = "node" })], Topic.Capacity, guest?.Exact ?? true)
        {
            Target = guest,
            ExtraFacets = ["capacity"],
            Focus = new()
            {
                Node = node,
                RequiredMemory = required,
                UsedNames = node is null ? [] : [node],
            },
        };
    }

    public static string Describe(Intent.ToolCalls intent, JsonElement resources)
    {
        var (guest, required) = (intent.Target?.Guest, intent.Focus.RequiredMemory);
        // The memory of a running guest is already part of its own node's usage.
        var ownNode = guest?.Status is Jarvis.Server.Clusters.State.GuestStatus.Running ? guest.Node : null;
        var nodes = resources
            .ReadRows()
            .Where(r =>
                intent.Focus.Node is null ? r.ReadString("name") != ownNode : r.ReadString("name") == intent.Focus.Node
            )
            .OrderByDescending(GetFreeMemory)
            .ToList();
        if (ownNode is not null && intent.Focus.Node == ownNode)
        {
            return $"{guest!.Name} already runs on {ownNode}.";
        }

        var subject = guest is null
            ? $"{DisplayFormat.Size(required)} of memory"
            : $"{guest.Name} ({DisplayFormat.Size(required)})";
        var fitting = nodes.FindAll(r => GetFreeMemory(r) >= required);
        var others = nodes.FindAll(r => GetFreeMemory(r) < required);
        var unknown = nodes.FindAll(r => GetFreeMemory(r) is null);
        var othersSubject = fitting.Count > 0 ? "It" : subject;
        string?[] sentences =
        [
            fitting.Count > 0 ? $"{subject} fits on {List(fitting)}." : null,
            others.Count > 0 ? $"{othersSubject} does not fit on {List(others)}." : null,
            unknown.Count > 0
                ? $"No data for {DisplayFormat.List(unknown.Select(r => r.ReadString("name") ?? ""))}."
                : null,
            nodes.Count == 0 ? "There is no other node." : "This compares free memory only, not CPU or storage.",
        ];
        return string.Join(' ', sentences.OfType<string>());

        static string List(List<JsonElement> rows) =>
            DisplayFormat.List(
                rows.Select(r => $"{r.ReadString("name")} ({DisplayFormat.Size(GetFreeMemory(r))} free)")
            );
    }

    /// <summary>Lists nodes with their status, CPU usage and free memory, and the total memory.</summary>
    public static string DescribeNodes(IReadOnlyList<JsonElement> nodes)
    {
        var known = nodes.Where(r => GetFreeMemory(r) is not null).ToList();
        var used = known.Sum(r => r.ReadNumber("memoryBytes"));
        var free = known.Sum(GetFreeMemory);
        var list = nodes.Select(r =>
            GetFreeMemory(r) is { } bytes
                ? $"{r.ReadString("name")} (online, CPU {DisplayFormat.Percent(r.ReadNumber("cpuFraction"))}, "
                    + $"memory {DisplayFormat.Percent(r.ReadNumber("memoryFraction"))}, {DisplayFormat.Size(bytes)} free)"
                : $"{r.ReadString("name")} ({r.ReadString("status")})"
        );
        var total =
            known.Count > 1
                ? $" The online nodes use {DisplayFormat.Usage(used, used + free)} of memory, and {DisplayFormat.Size(free)} is free."
                : "";
        return $"{DisplayFormat.List(list)}.{total}";
    }

    private static double? GetFreeMemory(JsonElement node) =>
        node.ReadString("status") is "online" && node.ReadNumber("memoryFraction") is > 0 and var fraction
            ? node.ReadNumber("memoryBytes") / fraction - node.ReadNumber("memoryBytes")
            : null;
}
