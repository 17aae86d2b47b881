using System.Collections.Frozen;
using System.Text.Json;

namespace Jarvis.Platform.Core;

/// <summary>Finds what the stored arguments of a tool call refer to, also in a selector and in the steps of a job.</summary>
internal static class ArgumentReferences
{
    private static readonly FrozenDictionary<string, ReferenceKind> Kinds = new Dictionary<string, ReferenceKind>
    {
        ["channel"] = ReferenceKind.Channel,
        ["server"] = ReferenceKind.BackupServer,
        ["pool"] = ReferenceKind.Pool,
        ["storage"] = ReferenceKind.Storage,
        ["backup_storage"] = ReferenceKind.Storage,
        ["target_storage"] = ReferenceKind.Storage,
    }.ToFrozenDictionary(StringComparer.Ordinal);

    /// <param name="arguments">The arguments, as JSON.</param>
    /// <param name="clusters">The clusters that the call can run in. Empty for any.</param>
    public static IEnumerable<ReferenceTarget> Read(string arguments, IReadOnlyList<string> clusters) =>
        Read(JsonElement.Parse(arguments), clusters);

    private static IEnumerable<ReferenceTarget> Read(JsonElement value, IReadOnlyList<string> clusters) =>
        value.ValueKind switch
        {
            JsonValueKind.Array => value.EnumerateArray().SelectMany(item => Read(item, clusters)),
            JsonValueKind.Object => value.EnumerateObject().SelectMany(field => Read(field, clusters)),
            _ => [],
        };

    private static IEnumerable<ReferenceTarget> Read(JsonProperty field, IReadOnlyList<string> clusters)
    {
        if (field.Name is "selector" or "steps" or "args")
        {
            return field is { Name: "args", Value.ValueKind: JsonValueKind.String }
                ? Read(field.Value.GetString()!, clusters)
                : Read(field.Value, clusters);
        }

        var id = field.Value.ValueKind is JsonValueKind.String ? field.Value.GetString()! : "";
        var isLiteral = id.Length > 0 && !id.Contains("${", StringComparison.Ordinal);
        return isLiteral && Kinds.TryGetValue(field.Name, out var kind)
            ? ReferenceTarget.From(kind, [id], clusters)
            : [];
    }
}
