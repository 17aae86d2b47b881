using System.Globalization;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Jarvis.Safety;

namespace Jarvis.Server.Tests.Access;

/// <summary>Generates paths and tool arguments that refer to the fixture's visible and hidden resources.</summary>
internal sealed partial class ScopeRequests(ScopeFixture fixture)
{
    public const int InsideVm = 100;
    private static readonly int[] Vmids = [InsideVm, 101, 104];

    public string Now => fixture.Server.Time.GetUtcNow().UtcDateTime.ToString("O", CultureInfo.InvariantCulture);

    public IEnumerable<JsonObject> CreateCalls(Tool tool) =>
        Vmids.Select(vmid => CreateArguments(tool, vmid)).DistinctBy(args => args.ToJsonString());

    public IEnumerable<string> ExpandPath(string pattern)
    {
        if (RouteParameter.Match(pattern) is not { Success: true } parameter)
        {
            return [pattern];
        }

        IEnumerable<string> values = parameter.Groups[1].Value switch
        {
            "key" or "cluster" => fixture.Rig.Cluster.Clusters.All.Select(cluster => cluster.Key),
            "vmid:int" => Vmids.Select(vmid => vmid.ToString(CultureInfo.InvariantCulture)),
            "node" => ["pve1", "pve3"],
            "storage" => ["nfs"],
            "upid" => [Uri.EscapeDataString(fixture.HiddenTask)],
            "**target" => ["guest/100", "guest/101", "node/pve1"],
            "id" or "auditId" => fixture.HiddenIds,
            "id:guid" => [Guid.Empty.ToString()],
            _ => ["1"],
        };
        return values.SelectMany(value => ExpandPath(RouteParameter.Replace(pattern, value, 1)));
    }

    /// <summary>Returns the required arguments, and the guest unless it is optional and in the scope.</summary>
    private JsonObject CreateArguments(Tool tool, int vmid)
    {
        var names = tool.Schema.GetProperty("required").EnumerateArray().Select(name => name.GetString()!).ToHashSet();
        if (vmid is not InsideVm && tool.Schema.GetProperty("properties").TryGetProperty("guest", out _))
        {
            names.Add("guest");
        }

        return new(names.Select(name => KeyValuePair.Create(name, CreateArgument(tool, name, vmid))));
    }

    private JsonNode? CreateArgument(Tool tool, string name, int vmid) =>
        name switch
        {
            "guest" => vmid,
            "node" => "pve1",
            "target_node" => "pve2",
            "storage" => "nfs",
            "upid" => fixture.HiddenTask,
            "target" => string.Create(CultureInfo.InvariantCulture, $"guest/{vmid}"),
            "query" when vmid is 101 => "gitea",
            "query" => vmid is InsideVm ? "hidden" : vmid.ToString(CultureInfo.InvariantCulture),
            "time" => Now,
            "metric" => "cpu",
            "condition" => "down",
            "action" => "stop",
            "step" => "shut_down",
            "settings" when tool.Name.EndsWith("_power_plan", StringComparison.Ordinal) => new JsonObject
            {
                ["ups"] = "sample",
            },
            "selector" => new JsonObject { ["node"] = vmid is InsideVm ? "pve1" : "pve3" },
            "purposes" => new JsonArray(new JsonObject { ["guest"] = vmid, ["purpose"] = "sample" }),
            "older_than_days" => 1,
            "app" or "container" => "gitea",
            "path" => "/etc/hostname",
            "port" => 80,
            "command" => "uptime",
            "disk" => tool.Name is "attach_disk" or "delete_unused_disk" ? "unused0" : "scsi0",
            "size_gib" or "add_gib" or "memory_mib" or "minutes" => 1,
            "id" when tool.Name is "silence_alert" => fixture.HiddenIds[2],
            "id" when tool.Name is "acknowledge_incident" => fixture.HiddenIds[3],
            _ => "sample",
        };

    [GeneratedRegex(@"\{([^}]+)\}")]
    private static partial Regex RouteParameter { get; }
}
