using System.Text.Json;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Assistant.Chat;

/// <summary>What a parameter of a tool identifies.</summary>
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

/// <summary>A property of a tool's argument schema, and what its parameter declares.</summary>
internal sealed record ToolParameter(string Name, JsonElement Schema, bool IsRequired, ParameterFacts Facts)
{
    public bool IsList => Schema.ReadString("type") is "array";

    /// <summary>The schema of the value, or of one item of a list.</summary>
    public JsonElement Item => Schema.ReadElement("items") ?? Schema;

    public string? Type => Item.ReadString("type");

    public bool IsNumber => Type is "integer" or "number";

    public bool IsText => Type is "string" && Item.ReadElement("enum") is null;

    public IReadOnlyList<string> Words => Name.Split('_');

    public ParameterKind Kind =>
        Name switch
        {
            "cluster" => ParameterKind.Cluster,
            _ when Facts.Format is ValueFormat.Resource => ParameterKind.Resource,
            _ when Name is "guest" or "guests" || Item.ReadElement("anyOf") is not null => ParameterKind.Guest,
            _ when Words[^1] is "node" or "nodes" || Facts.Format is ValueFormat.Node => ParameterKind.Node,
            _ when Name is "storage" || Facts.Format is ValueFormat.Storage => ParameterKind.Storage,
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

    public static List<ToolParameter> List(Tool tool) => List(tool.Schema, ToolFacts.Get(tool.Name).Parameters);

    /// <summary>Returns the properties of an object.</summary>
    public List<ToolParameter> ListMembers() => List(Schema, Facts.Members);

    private static List<ToolParameter> List(JsonElement schema, IReadOnlyDictionary<string, ParameterFacts> facts)
    {
        if (schema.ReadElement("properties") is not { } properties)
        {
            return [];
        }

        var required = schema.ReadRows("required").Select(name => name.GetString()).ToHashSet(StringComparer.Ordinal);
        return
        [
            .. from property in properties.EnumerateObject()
            let declared = facts.GetValueOrDefault(property.Name, ParameterFacts.Undeclared)
            select new ToolParameter(property.Name, property.Value, required.Contains(property.Name), declared),
        ];
    }
}
