using System.Globalization;
using System.Text.Json;
using Jarvis.Safety;

namespace Jarvis.Server.Home.HomeAssistant;

/// <summary>A thermostat's attributes other than its mode. Values that it does not report are null.</summary>
internal sealed record Climate(
    double? Current,
    double? Target,
    double? Min,
    double? Max,
    string? Action,
    IReadOnlyList<string> Modes
);

/// <summary>The last reported state of a Home Assistant entity.</summary>
internal sealed record HomeEntity(
    string Id,
    string Name,
    string State,
    string? Unit,
    DateTimeOffset ChangedAt,
    DateTimeOffset UpdatedAt
)
{
    public Climate? Climate { get; init; }

    public string Domain => Id[..Id.IndexOf('.', StringComparison.Ordinal)];

    /// <summary>
    /// Whether Home Assistant has no state for the entity. Scenes and buttons are "unknown" until first used, which
    /// does not count.
    /// </summary>
    public bool IsUnknown =>
        State is "unavailable" || State is "unknown" && Domain is not ("scene" or "button" or "input_button");

    /// <summary>Returns null if the JSON is not an entity state.</summary>
    public static HomeEntity? Parse(JsonElement element)
    {
        if (
            element.ValueKind is not JsonValueKind.Object
            || GetString(element, "entity_id") is not { Length: <= 255 } id
            || !id.Contains('.', StringComparison.Ordinal)
            || GetString(element, "state") is not { } state
        )
        {
            return null;
        }

        var attributes = element.TryGetProperty("attributes", out var attributesElement) ? attributesElement : default;
        return new(
            id,
            PlainText.Shown(GetString(attributes, "friendly_name") ?? id, 100),
            state,
            GetString(attributes, "unit_of_measurement"),
            GetTime(element, "last_changed"),
            GetTime(element, "last_updated")
        )
        {
            Climate = !id.StartsWith("climate.", StringComparison.Ordinal)
                ? null
                : new(
                    GetNumber(attributes, "current_temperature"),
                    GetNumber(attributes, "temperature"),
                    GetNumber(attributes, "min_temp"),
                    GetNumber(attributes, "max_temp"),
                    GetString(attributes, "hvac_action"),
                    attributes.ValueKind is JsonValueKind.Object
                    && attributes.TryGetProperty("hvac_modes", out var modes)
                    && modes.ValueKind is JsonValueKind.Array
                        ? [.. modes.EnumerateArray().Select(m => m.ToString())]
                        : []
                ),
        };
    }

    private static string? GetString(JsonElement element, string name) =>
        element.ValueKind is JsonValueKind.Object
        && element.TryGetProperty(name, out var value)
        && value.ValueKind is JsonValueKind.String
            ? value.GetString()
            : null;

    private static double? GetNumber(JsonElement element, string name) =>
        element.ValueKind is JsonValueKind.Object
        && element.TryGetProperty(name, out var value)
        && value.ValueKind is JsonValueKind.Number
            ? value.GetDouble()
            : null;

    private static DateTimeOffset GetTime(JsonElement element, string name) =>
        DateTimeOffset.TryParse(
            GetString(element, name),
            CultureInfo.InvariantCulture,
            DateTimeStyles.AssumeUniversal,
            out var time
        )
            ? time
            : default;
}
