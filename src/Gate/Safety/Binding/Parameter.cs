using System.Text.Json.Nodes;

namespace Jarvis.Safety;

/// <summary>A parameter of a tool, or a property of an object within its arguments.</summary>
internal sealed record Parameter
{
    /// <summary>The JSON name, in snake_case.</summary>
    public required string Name { get; init; }
    public required string Member { get; init; }
    public required Type Type { get; init; }
    public required ParameterType ParameterType { get; init; }
    public required bool Required { get; init; }
    public required object? Default { get; init; }
    public required bool AllowsNull { get; init; }
    public required TargetAttribute? Target { get; init; }
    public required string? Description { get; init; }

    public JsonObject Schema()
    {
        var schema = ParameterType.Schema();
        if (Description is not null)
        {
            schema["description"] = schema["description"] is { } format ? $"{Description} ({format})" : Description;
        }

        if (Default is { } defaultValue)
        {
            schema["default"] = JsonNode.Parse(CanonicalJson.Serialize(ParameterType, defaultValue));
        }

        return schema;
    }
}
