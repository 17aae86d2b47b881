using System.Globalization;
using System.Text.Json;
using Jarvis.Safety;
using Jarvis.Server.Assistant.Intents;
using Jarvis.Server.Assistant.Loop;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.LanguageModels.ToolResults;
using Jarvis.Server.Platform.Formatting;

namespace Jarvis.Server.Assistant.Answers.Formatters;

/// <summary>Reports the fields that a question asks for and the standard answer leaves out. Each detail has a lexicon
/// section named after the tool, such as <c>get_node_status+swap</c>.</summary>
internal static class DetailAnswer
{
    private const int MaxValueLength = 300;

    public static IEnumerable<string> Describe(Intent.ToolCalls intent, ToolAnswer answer, DateTimeOffset now)
    {
        if (
            answer is not { Status: ToolStatus.Completed, Result: { } result }
            || answer.Tool != intent.Requests[0].Tool
        )
        {
            return [];
        }

        return intent.Focus.Details.Select(DescribeDetail).OfType<string>();

        string? DescribeDetail(string detail) =>
            (answer.Tool, detail) switch
            {
                ("get_guest_config", _) => DescribeSetting(detail, result),
                ("get_guest_status", "address") => DescribeTopic(Topic.Address),
                ("get_guest_status", "disk") => DescribeTopic(Topic.Full),
                ("get_guest_status", _) => DescribeGuest(detail, result, intent),
                ("get_node_status", "version") => DescribeTopic(Topic.Version),
                ("get_node_status", _) when result.ReadString("status")?.ToLowerInvariant() is "online" => DescribeNode(
                    detail,
                    result
                ),
                _ => null,
            };

        string? DescribeTopic(Topic topic) =>
            topic == intent.Topic
                ? null
                : new ResponseFormatter(new(intent.Requests, topic, true), now).Format([answer]);
    }

    // The detail is the configuration key, without the index of keys such as net0.
    private static string DescribeSetting(string key, JsonElement config)
    {
        var settings = config.ReadElement("settings")?.EnumerateObject().ToList() ?? [];
        var values = settings
            .Where(s => s.Name.TrimEnd("0123456789".ToCharArray()) == key)
            .Select(s => $"{s.Name}: {PlainText.Shown(s.Value.ToString(), MaxValueLength)}")
            .ToList();
        return values.Count == 0
            ? $"{config.ReadString("name")} has no “{key}” setting."
            : $"{config.ReadString("name")} has {string.Join("; ", values)}.";
    }

    private static string? DescribeGuest(string detail, JsonElement status, Intent.ToolCalls intent)
    {
        var name = status.ReadString("name");
        var guest = intent
            .OtherTargets.Prepend(intent.Target)
            .Select(m => m?.Guest)
            .FirstOrDefault(g => g?.Name == name);
        return detail switch
        {
            "id" when guest is not null =>
                $"{name} is {(guest.Type is GuestType.Vm ? "VM" : "container")} {status.ReadString("vmid")}.",
            "pool" when guest is not null =>
                $"{name} is in {(guest.Pool is { } pool ? $"the pool {pool}" : "no pool")}.",
            "lock" when status.ReadString("lock") is null => $"{name} is not locked.",
            "free"
                when status.ReadString("status") is "running" && status.ReadBoolean("memoryIsHostUsage") is not true =>
                $"{name} has {Sizes.Format(status.ReadNumber("maxMemoryBytes") - status.ReadNumber("memoryBytes"))} of memory free.",
            _ => null,
        };
    }

    private static string? DescribeNode(string detail, JsonElement node)
    {
        var name = node.ReadString("name");
        return detail switch
        {
            "free" =>
                $"{name} has {Sizes.Format(node.ReadNumber("maxMemory") - node.ReadNumber("memory"))} of memory free.",
            "swap" when node.ReadNumber("swap") is null => $"The swap usage of {name} is unknown.",
            "swap" when node.ReadNumber("maxSwap") is 0 => $"{name} has no swap.",
            "swap" =>
                $"{name} uses {DisplayFormat.Usage(node.ReadNumber("swap"), node.ReadNumber("maxSwap"))} of swap.",
            "cpu" =>
                $"{name} has {node.ReadString("maxCpu")} CPU threads ({node.ReadString("cpuModel") ?? "unknown model"}).",
            "iowait" => $"The IO delay of {name} is {DisplayFormat.Percent(node.ReadNumber("ioWait"))}.",
            "arc" when node.ReadNumber("arcSize") is null => $"The ZFS ARC size of {name} is unknown.",
            "arc" => $"The ZFS ARC uses {Sizes.Format(node.ReadNumber("arcSize"))} of memory on {name}.",
            "load" when node.ReadRows("load") is { Count: > 0 } load =>
                $"The load average of {name} is {string.Join(", ", load.Select(FormatLoad))}.",
            _ => null,
        };
    }

    private static string FormatLoad(JsonElement value) =>
        value.GetDouble().ToString("0.##", CultureInfo.InvariantCulture);
}
