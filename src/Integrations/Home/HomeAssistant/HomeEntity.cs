using System.Globalization;
using System.Text.Json;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Integrations.Home;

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
            || JsonFields.GetString(element, "entity_id") is not { Length: <= 255 } id
            || !id.Contains('.', StringComparison.Ordinal)
            || JsonFields.GetString(element, "state") is not { } state
        )
        {
            return null;
        }

        var attributes = JsonFields.GetField(element, "attributes");
        return new(
            id,
            PlainText.Shown(JsonFields.GetString(attributes, "friendly_name") ?? id, 100),
            state,
            JsonFields.GetString(attributes, "unit_of_measurement"),
            GetTime(element, "last_changed"),
            GetTime(element, "last_updated")
        )
        {
            Climate = id.StartsWith("climate.", StringComparison.Ordinal) ? ParseClimate(attributes) : null,
        };
    }

    private static Climate ParseClimate(JsonElement attributes) =>
        new(
            JsonFields.GetNumber(attributes, "current_temperature"),
            JsonFields.GetNumber(attributes, "temperature"),
            JsonFields.GetNumber(attributes, "min_temp"),
            JsonFields.GetNumber(attributes, "max_temp"),
            JsonFields.GetString(attributes, "hvac_action"),
            JsonFields.GetField(attributes, "hvac_modes") is { ValueKind: JsonValueKind.Array } modes
                ? [.. modes.EnumerateArray().Select(m => m.ToString())]
                : []
        );

    private static DateTimeOffset GetTime(JsonElement element, string name) =>
        DateTimeOffset.TryParse(
            JsonFields.GetString(element, name),
            CultureInfo.InvariantCulture,
            DateTimeStyles.AssumeUniversal,
            out var time
        )
            ? time
            : default;
}
