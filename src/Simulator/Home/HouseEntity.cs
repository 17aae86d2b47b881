using System.Text.Json.Nodes;

namespace Jarvis.Simulator.Home;

/// <summary>An entity as Home Assistant tells it; replaced whole when it changes.</summary>
internal sealed record HouseEntity(
    string Id,
    string State,
    JsonObject Attributes,
    DateTimeOffset ChangedAt,
    DateTimeOffset UpdatedAt,
    string Context
)
{
    public string Domain => Id[..Id.IndexOf('.', StringComparison.Ordinal)];

    public double Number(string attribute) => Attributes[attribute]!.GetValue<double>();

    public string Text(string attribute) => Attributes[attribute]!.GetValue<string>();

    public JsonObject ToJson() =>
        new()
        {
            ["entity_id"] = Id,
            ["state"] = State,
            ["attributes"] = Attributes.DeepClone(),
            ["last_changed"] = Stamp(ChangedAt),
            ["last_reported"] = Stamp(UpdatedAt),
            ["last_updated"] = Stamp(UpdatedAt),
            ["context"] = new JsonObject
            {
                ["id"] = Context,
                ["parent_id"] = null,
                ["user_id"] = null,
            },
        };

    public static string Stamp(DateTimeOffset at) =>
        at.UtcDateTime.ToString("yyyy-MM-dd'T'HH:mm:ss.ffffff'+00:00'", null);
}
