using System.Collections.Frozen;
using System.Text.Json;
using System.Text.RegularExpressions;
using Jarvis.Simulator.Access;
using Jarvis.Simulator.Engine;

namespace Jarvis.Simulator.Api;

/// <summary>Mappings of PCI devices, USB devices and directories. Every device and directory is assumed to exist.</summary>
internal static class MappingsApi
{
    private static readonly Privileges Audit = Privileges.From("Mapping.Audit", "Mapping.Modify", "Mapping.Use");

    // The properties of a map entry and their patterns. A name that ends with ? is optional.
    private static readonly FrozenDictionary<string, string[]> EntryProperties = new Dictionary<string, string[]>
    {
        ["dir"] = ["node=.+", "path=/[^;,=()]+"],
        ["usb"] = ["node=.+", $"id={DeviceId}", @"path?=\d+-\d+(\.\d+)*", "description?=.*"],
        ["pci"] =
        [
            "node=.+",
            $"id={DeviceId}",
            $"path=({PciAddress};)*{PciAddress}",
            $"subsystem-id?={DeviceId}",
            @"iommugroup?=\d+",
            "description?=.*",
        ],
    }.ToFrozenDictionary();

    private const string DeviceId = "[0-9A-Fa-f]{4}:[0-9A-Fa-f]{4}";
    private const string PciAddress = @"[0-9a-f]{4,}:[0-9a-f]{2}:[0-9a-f]{2}(\.[0-9a-f])?";

    public static void List(ApiCall call, Utf8JsonWriter json)
    {
        var mappings = GetMappings(call);
        json.WriteSections(
            mappings.Where(m => call.Permissions.HasAny($"/mapping/{GetKind(call)}/{m["id"]}", Audit)),
            mappings.Digest
        );
    }

    public static void Read(ApiCall call, Utf8JsonWriter json)
    {
        var id = call.Path["id"];
        var mapping = GetMappings(call).Find("id", id) ?? throw PveException.Failed($"mapping '{id}' not found");
        json.WriteSection(new(mapping.Where(option => option.Key != "id")), GetMappings(call).Digest);
    }

    public static void Add(ApiCall call, Utf8JsonWriter json)
    {
        ValidateEntries(call, "");
        var id = call.GetRequired("id");
        if (call.Edit(GetMappings(call)).Find("id", id) is not null)
        {
            throw PveException.Failed($"{GetErrorPrefix(call, "create")}{GetKind(call)} ID '{id}' already defined");
        }

        GetMappings(call).Add(call.ApplyTo(new() { ["type"] = GetKind(call) }));
    }

    public static void Update(ApiCall call, Utf8JsonWriter json)
    {
        var prefix = GetErrorPrefix(call, "update");
        ValidateEntries(call, prefix);
        var id = call.Path["id"];
        var mapping = call.Edit(GetMappings(call), prefix).Find("id", id)
            ?? throw PveException.Failed($"{prefix}{GetKind(call)} ID '{id}' does not exist");
        var error = call.Arguments.ContainsKey("map")
            ? call.FindDeleteError(["map"], [.. call.Endpoint.DeclaredParameters.Select(p => p.Name)])
            : "missing value for required option 'map'";
        call.ApplyTo(error is null ? mapping : throw PveException.Failed(prefix + error));
    }

    public static void Remove(ApiCall call, Utf8JsonWriter json) =>
        call.Edit(GetMappings(call)).RemoveAll(mapping => mapping["id"] == call.Path["id"]);

    private static string GetKind(ApiCall call) => call.Endpoint.Segments[2];

    private static ConfigList GetMappings(ApiCall call) => call.Cluster.Mappings[GetKind(call)];

    private static string GetErrorPrefix(ApiCall call, string verb) =>
        $"{verb} {(GetKind(call) == "dir" ? "directory" : "hardware")} mapping failed: ";

    private static void ValidateEntries(ApiCall call, string errorPrefix)
    {
        var properties = EntryProperties[GetKind(call)];
        var patterns = properties.Select(p => p.Replace("?=", "=", StringComparison.Ordinal));
        var required = properties.Select(p => p.Split('=')[0]).Where(key => !key.EndsWith('?'));
        foreach (var (index, entry) in call.GetValues("map").Index())
        {
            var parts = entry.Split(',');
            var invalid = parts.FirstOrDefault(part => !patterns.Any(p => Regex.IsMatch(part, $@"\A{p}\z")));
            var missing = required.Except(parts.Select(part => part.Split('=')[0])).FirstOrDefault();
            if ((invalid ?? missing) is { } property)
            {
                var problem = invalid is null
                    ? "property is missing and it is not optional"
                    : "value does not match the regex pattern";
                throw PveException.InvalidParameter(
                    $"map[{index}]",
                    $"invalid format - format error\nmap[{index}].{property.Split('=')[0]}: {problem}"
                );
            }
        }

        var nodes = call.GetValues("map").CountBy(entry => entry.Split("node=")[1].Split(',')[0]);
        if (GetKind(call) == "dir" && nodes.FirstOrDefault(node => node.Value > 1) is ({ } name, var count))
        {
            throw PveException.Failed($"{errorPrefix}Node '{name}' is specified {count} times.");
        }
    }
}
