using System.Globalization;
using System.Text;
using System.Text.Json.Nodes;

namespace Jarvis.Simulator.Api;

/// <summary>Generates the script of Proxmox's API viewer, which has the schema, from the endpoint table.</summary>
internal static class SimulatedApiSchema
{
    public const string Path = "/pve-docs/api-viewer/apidoc.js";

    // What an endpoint acts on, by a part of its path. The first match applies.
    private static readonly (string PathPart, string Subject)[] Subjects =
    [
        ("/firewall/options", "firewall options"),
        ("/firewall/rules", "firewall rules"),
        ("/firewall/aliases", "firewall aliases for IP addresses and networks"),
        ("/firewall/ipset/{name}/", "entries of an IP set"),
        ("/firewall/ipset", "IP sets and their entries"),
        ("/firewall/groups", "security groups and their rules"),
        ("/mapping/dir", "directory mappings for virtiofs"),
        ("/mapping/pci", "PCI device mappings"),
        ("/mapping/usb", "USB device mappings"),
        ("/pools", "resource pools and their members"),
        ("/storage", "storages, such as a directory or an NFS or SMB share"),
        ("/cluster/backup", "scheduled backup jobs"),
        ("/replication", "replication jobs"),
        ("/qemu/{vmid}/config", "the options of a virtual machine"),
        ("/lxc/{vmid}/config", "the options of a container"),
    ];

    public static byte[] CreateScript(Version release)
    {
        var root = new JsonObject();
        foreach (var endpoint in VersionDifferences.GetEndpoints(release))
        {
            var node = endpoint.Segments.Aggregate(root, GetOrAddChild);
            (node["info"] ??= new JsonObject())[endpoint.Method] = Describe(endpoint, release);
        }

        var schema = root["children"]!.ToJsonString();
        return Encoding.UTF8.GetBytes($"const apiSchema = {schema}\n;\n\nlet viewer = ['not simulated'];\n");
    }

    private static JsonObject GetOrAddChild(JsonObject parent, string segment)
    {
        var text = segment.Replace("*", "", StringComparison.Ordinal);
        var children = (parent["children"] ??= new JsonArray()).AsArray();
        parent["leaf"] = 0;
        if (children.FirstOrDefault(child => (string?)child!["text"] == text) is JsonObject existing)
        {
            return existing;
        }

        var added = new JsonObject
        {
            ["path"] = $"{parent["path"]}/{text}",
            ["text"] = text,
            ["leaf"] = 1,
        };
        children.Add((JsonNode)added);
        return added;
    }

    private static JsonObject Describe(PveEndpoint endpoint, Version release)
    {
        var verb = endpoint.Method switch
        {
            "GET" => "Read",
            "POST" => "Create",
            "PUT" => "Change",
            _ => "Remove",
        };
        var isNodeStorage = endpoint.Path.StartsWith("/nodes/{node}/storage/", StringComparison.Ordinal);
        var subject = Array.Find(Subjects, s => endpoint.Path.Contains(s.PathPart, StringComparison.Ordinal)).Subject;
        var description =
            subject is null || isNodeStorage
                ? string.Join(' ', endpoint.Segments.Where(segment => !segment.StartsWith('{')))
                : $"{verb} {subject}.";
        var properties = new JsonObject();
        var pathParameters = endpoint.Segments.Where(s => s.StartsWith('{')).Select(s => s.Trim('{', '}', '*'));
        foreach (var parameter in pathParameters.Select(EndpointParameter.ForPath).Concat(endpoint.DeclaredParameters))
        {
            if (VersionDifferences.HasParameter(release, parameter.Name))
            {
                properties[parameter.Name] = Describe(parameter);
            }
        }

        return new()
        {
            ["method"] = endpoint.Method,
            ["description"] = description,
            ["allowtoken"] = endpoint.AllowsTokens ? 1 : 0,
            ["parameters"] = new JsonObject { ["additionalProperties"] = 0, ["properties"] = properties },
        };
    }

    private static JsonObject Describe(EndpointParameter parameter)
    {
        var isNumber = int.TryParse(parameter.Default, CultureInfo.InvariantCulture, out var number);
        var fields = new Dictionary<string, JsonNode?>
        {
            ["type"] = parameter.TypeName,
            ["optional"] = parameter.Optional ? 1 : null,
            ["enum"] = parameter.Values is null ? null : new JsonArray([.. parameter.Values.Select(v => (JsonNode)v)]),
            ["minimum"] = double.IsFinite(parameter.Minimum) ? parameter.Minimum : null,
            ["maximum"] = double.IsFinite(parameter.Maximum) ? parameter.Maximum : null,
            ["default"] = isNumber ? (JsonNode)number : parameter.Default,
            ["items"] = parameter.Type == PveParameterType.Array ? new JsonObject { ["type"] = "string" } : null,
        };
        return new(fields.Where(field => field.Value is not null));
    }
}
