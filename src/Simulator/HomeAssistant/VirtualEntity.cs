using System.Text.Json.Nodes;

namespace Jarvis.Simulator.HomeAssistant;

/// <summary>An immutable snapshot of an entity, in the shape that Home Assistant reports.</summary>
internal sealed record VirtualEntity(
    string Id,
    string State,
    JsonObject Attributes,
    DateTimeOffset ChangedAt,
    DateTimeOffset UpdatedAt,
    string Context
)
{
    public string Domain => Id[..Id.IndexOf('.', StringComparison.Ordinal)];

    public double GetNumber(string attribute) => Attributes[attribute]!.GetValue<double>();

    public string GetString(string attribute) => Attributes[attribute]!.GetValue<string>();

    public JsonObject ToJson() =>
        new()
        {
            ["entity_id"] = Id,
            ["state"] = State,
            ["attributes"] = Attributes.DeepClone(),
            ["last_changed"] = FormatTimestamp(ChangedAt),
            ["last_reported"] = FormatTimestamp(UpdatedAt),
            ["last_updated"] = FormatTimestamp(UpdatedAt),
            ["context"] = new JsonObject
            {
                ["id"] = Context,
                ["parent_id"] = null,
                ["user_id"] = null,
            },
        };

    public static string FormatTimestamp(DateTimeOffset at) =>
        at.UtcDateTime.ToString("yyyy-MM-dd'T'HH:mm:ss.ffffff'+00:00'", null);
}
