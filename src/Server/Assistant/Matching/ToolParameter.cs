using System.Text.Json;
using Jarvis.Server.LanguageModels.ToolResults;

namespace Jarvis.Server.Assistant.Matching;

/// <summary>What a parameter of a tool identifies, as far as its schema shows.</summary>
internal enum ParameterKind
{
    Other,
    Cluster,
    Guest,
    Node,
    Storage,

    /// <summary>Any guest, node or storage, written as in <c>guest/100</c>.</summary>
    Resource,
}

/// <summary>A property of a tool's argument schema.</summary>
internal sealed record ToolParameter(string Name, JsonElement Schema, bool IsRequired)
{
    public bool IsList => Schema.ReadString("type") is "array";

    /// <summary>The schema of the value, or of one item of a list.</summary>
    public JsonElement Item => Schema.ReadElement("items") ?? Schema;

    public string? Type => Item.ReadString("type");

    public string Description => $"{Schema.ReadString("description")} {(IsList ? Item.ReadString("description") : "")}";

    public IReadOnlyList<string> Words => Name.Split('_');

    public ParameterKind Kind =>
        Name switch
        {
            "cluster" => ParameterKind.Cluster,
            _ when Describes("guest/VMID") => ParameterKind.Resource,
            _ when Name is "guest" or "guests" || Item.ReadElement("anyOf") is not null => ParameterKind.Guest,
            _ when Words[^1] is "node" or "nodes" || Describes("a node name") => ParameterKind.Node,
            _ when Name is "storage" || Describes("a storage ID") => ParameterKind.Storage,
            _ => ParameterKind.Other,
        };

    /// <summary>Whether the value is a point in time or the length of a period.</summary>
    public bool IsPeriod =>
        Name is "from" or "time"
        || Words[^1] is "minutes" or "hours" or "days"
        || Schema.ReadRows("enum").Any(value => value.GetString() is "week");

    /// <summary>The name in words, without its unit.</summary>
    public string Label =>
        Kind is ParameterKind.Resource
            ? "guest, node or storage"
            : string.Join(' ', Words.Where(w => w is not ("mib" or "gib" or "s")));

    public static List<ToolParameter> List(JsonElement schema)
    {
        var required = schema.ReadRows("required").Select(name => name.GetString()).ToHashSet(StringComparer.Ordinal);
        return schema.ReadElement("properties") is { } properties
            ?
            [
                .. properties
                    .EnumerateObject()
                    .Select(p => new ToolParameter(p.Name, p.Value, required.Contains(p.Name))),
            ]
            : [];
    }

    public bool Describes(string text) => Description.Contains(text, StringComparison.Ordinal);
}
