using System.Globalization;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace Jarvis.Bench.Scenarios.Reads;

/// <summary>
/// Fills parameters by their names from a cluster. Each request gets another guest, so that it does not just hit the
/// cache of the request before it.
/// </summary>
internal sealed partial class ReadArguments(JsonNode cluster, string upid, int seed)
{
    private const int JobSteps = 20;

    private static readonly string[] ToolsForStoppedGuests =
    [
        "start_vm",
        "start_container",
        "delete_guest",
        "convert_to_template",
    ];

    /// <summary>Arguments that a parameter's name does not imply. Each row is timed separately.</summary>
    private static readonly (string Tool, string Case, string Json)[] Examples =
    [
        ("get_guest_config", "", """{"guest":"{vmid}"}"""),
        ("get_guest_config", "of a node's guests", """{"guest":"node:{node}"}"""),
        ("get_snapshots", "", """{"guest":"{vmid}"}"""),
        ("get_snapshots", "of a node's guests", """{"guest":"node:{node}"}"""),
        ("investigate", "", """{"guest":"{vmid}"}"""),
        ("find_resource", "", """{"query":"web"}"""),
        ("proxmox_get", "guest", """{"path":"/nodes/{node}/qemu/{vmid}/config"}"""),
        ("proxmox_get", "resources", """{"path":"/cluster/resources"}"""),
        (
            "proxmox_change",
            "guest",
            """{"method":"PUT","path":"/nodes/{node}/qemu/{vmid}/config","params":{"cpulimit":1}}"""
        ),
        ("proxmox_change", "pool", """{"method":"POST","path":"/pools","params":{"poolid":"bench"}}"""),
        (
            "proxmox_change",
            "storage",
            """{"method":"POST","path":"/storage","params":{"storage":"bench","type":"nfs","server":"192.0.2.1","export":"/bench"}}"""
        ),
        ("proxmox_get", "all configurations", """{"path":"/nodes/*/qemu/*/config","fields":["onboot"]}"""),
        ("list_directory", "", """{"guest":"{vmid}","path":"/etc"}"""),
        ("create_schedule", "", """{"tool":"restart_vm","args":{"guest":"{vmid}"},"schedule":"daily at 03:00"}"""),
        ("update_guest", "", """{"guest":"{vmid}","cores":3}"""),
        ("change_guest", "", """{"guest":"{vmid}","title":"Bench","script":"true"}"""),
        ("bulk_guests", "", """{"action":"shutdown","selector":{"node":"{node}"}}"""),
        ("create_backup_job", "", """{"storage":"local","schedule":"daily","guests":["{vmid}"]}"""),
        ("delete_guest", "", """{"guest":"{vmid}","confirm_name":"{guest_name}"}"""),
    ];

    private readonly List<JsonNode> _guests = [.. cluster["guests"]!.AsArray().OfType<JsonNode>()];
    private readonly List<string> _nodes = [.. cluster["nodes"]!.AsArray().Select(node => $"{node!["name"]}")];
    private int _nextGuest = seed & int.MaxValue;

    /// <summary>Returns the values for one request, by parameter name.</summary>
    public JsonObject Next(string tool = "")
    {
        var guest = NextGuest(tool);
        var node = $"{guest["node"]}";
        return new()
        {
            ["cluster"] = $"{cluster["key"]}",
            ["guest"] = (int)guest["vmid"]!,
            ["vmid"] = (int)guest["vmid"]!,
            ["guest_name"] = $"{guest["name"]}",
            ["target"] = $"guest/{guest["vmid"]}",
            ["node"] = node,
            ["target_node"] = _nodes[(_nodes.IndexOf(node) + 1) % _nodes.Count],
            ["storage"] = "local",
            ["upid"] = upid,
            ["name"] = "bench",
            ["command"] = "uptime",
            ["disk"] = $"{guest["type"]}" == "vm" ? "scsi0" : "rootfs",
            ["memory_mib"] = 2048,
            ["size_gib"] = 1,
            ["add_gib"] = 1,
            ["older_than_days"] = 1,
            ["query"] = "firewall rules of a guest",
            ["text"] = "every day at 03:00",
            ["timeZone"] = "UTC",
            ["time"] = TimeProvider
                .System.GetUtcNow()
                .AddSeconds(-5)
                .ToString("yyyy-MM-ddTHH:mm:ssZ", CultureInfo.InvariantCulture),
        };
    }

    /// <summary>Returns the calls to time. Each returns new arguments, with null for one that has no value.</summary>
    public IEnumerable<(string Name, Func<JsonObject> Create)> ListCases(string tool, JsonNode schema)
    {
        if (tool == "run_job")
        {
            return [($"{tool} of {JobSteps} steps", CreateJob)];
        }

        var examples = Array.FindAll(Examples, example => example.Tool == tool);
        return examples.Length == 0
            ? [(tool, () => FillRequired(tool, schema))]
            : examples.Select(example =>
                (
                    $"{tool} {example.Case}".TrimEnd(),
                    (Func<JsonObject>)(() => JsonNode.Parse(Expand(example.Json, Next(tool)))!.AsObject())
                )
            );
    }

    /// <summary>Replaces each <c>{name}</c> that has a value.</summary>
    public static string Expand(string template, JsonObject values) =>
        Placeholder().Replace(template, match => values[match.Groups[1].Value]?.ToString() ?? match.Value);

    private JsonObject FillRequired(string tool, JsonNode schema)
    {
        var values = Next(tool);
        var arguments = new JsonObject();
        foreach (var name in (schema["required"]?.AsArray() ?? []).Select(name => $"{name}"))
        {
            arguments[name] = (schema["properties"]![name]!["enum"]?[0] ?? values[name])?.DeepClone();
        }

        if (arguments.ContainsKey("storage") && schema["properties"]!["node"] is not null)
        {
            arguments["node"] = values["node"]!.DeepClone();
        }

        return arguments;
    }

    /// <summary>Takes a snapshot of each of ten VMs, and restarts it.</summary>
    private JsonObject CreateJob()
    {
        var steps = new JsonArray();
        while (steps.Count < JobSteps)
        {
            var vmid = (int)NextGuest("")["vmid"]!;
            AddStep("create_snapshot", new() { ["guest"] = vmid, ["name"] = $"bench{steps.Count}" });
            AddStep("restart_vm", new() { ["guest"] = vmid });
        }

        return new() { ["title"] = "Bench", ["steps"] = steps };

        void AddStep(string tool, JsonObject args) => steps.Add(new JsonObject { ["tool"] = tool, ["args"] = args });
    }

    private JsonNode NextGuest(string tool)
    {
        var type = tool.Contains("container", StringComparison.Ordinal) ? "container" : "vm";
        var status = ToolsForStoppedGuests.Contains(tool) ? "stopped" : "running";
        var ofType = _guests.FindAll(guest => $"{guest["type"]}" == type);
        var suitable = ofType.FindAll(guest => $"{guest["status"]}" == status);
        var candidates = suitable.Count > 0 ? suitable : ofType;
        _nextGuest = (_nextGuest % _guests.Count) + 1;
        return candidates[_nextGuest % candidates.Count];
    }

    [GeneratedRegex(@"\{(\w+)\}")]
    private static partial Regex Placeholder();
}
