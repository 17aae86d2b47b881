using System.Text.Json;

namespace Jarvis.Integrations.Clusters;

/// <summary>The operations of a node's API and their parameters. The descriptions of the responses are not kept.</summary>
internal sealed class ApiSchema
{
    private readonly Dictionary<(string Method, string Template), ApiOperation> _operations = [];

    private ApiSchema() { }

    public IReadOnlyCollection<ApiOperation> Operations => _operations.Values;

    /// <summary>Returns null if the tree has no operations.</summary>
    public static ApiSchema? Parse(JsonElement tree)
    {
        // Many operations have the same parameters, and share one instance of each.
        Dictionary<string, ApiParameter> shared = [];
        ApiSchema schema = new();
        Stack<JsonElement> pending = new(tree.GetItems());
        while (pending.TryPop(out var entry))
        {
            var template = entry.GetMemberText("path") ?? "";
            foreach (var method in entry.GetMember("info").GetMembers())
            {
                schema._operations[(method.Name, template)] = new(method.Name, template, method.Value, ParseParameter);
            }

            foreach (var child in entry.GetMember("children").GetItems())
            {
                pending.Push(child);
            }
        }

        return schema._operations.Count > 0 ? schema : null;

        ApiParameter ParseParameter(JsonElement definition)
        {
            var text = JsonSerializer.Serialize(definition);
            return shared.GetValueOrDefault(text) ?? (shared[text] = new(definition, ParseParameter));
        }
    }

    /// <param name="method">The method in upper case.</param>
    /// <param name="template">The path as the schema spells it, such as <c>/nodes/{node}/qemu/{vmid}/config</c>.</param>
    public ApiOperation? Find(string method, string template) => _operations.GetValueOrDefault((method, template));
}
