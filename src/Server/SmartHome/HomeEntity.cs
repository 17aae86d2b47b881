using System.Globalization;
using System.Text.Json;
using Jarvis.Safety;

namespace Jarvis.Server.SmartHome;

/// <summary>What is known of a thermostat beside its mode; what it does not tell is null.</summary>
internal sealed record Climate(
    double? Current,
    double? Target,
    double? Least,
    double? Most,
    string? Action,
    IReadOnlyList<string> Modes
);

/// <summary>An entity of Home Assistant as it was told last.</summary>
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

    /// <summary>Home Assistant itself hears nothing of it. What is only ever begun is unknown until that was done once.</summary>
    public bool IsUnknown =>
        State is "unavailable" || State is "unknown" && Domain is not ("scene" or "button" or "input_button");

    /// <summary>Null when it is no entity.</summary>
    public static HomeEntity? Read(JsonElement of)
    {
        if (
            of.ValueKind is not JsonValueKind.Object
            || Text(of, "entity_id") is not { Length: <= 255 } id
            || !id.Contains('.', StringComparison.Ordinal)
            || Text(of, "state") is not { } state
        )
        {
            return null;
        }

        var attributes = of.TryGetProperty("attributes", out var given) ? given : default;
        return new(
            id,
            PlainText.Shown(Text(attributes, "friendly_name") ?? id, 100),
            state,
            Text(attributes, "unit_of_measurement"),
            Time(of, "last_changed"),
            Time(of, "last_updated")
        )
        {
            Climate = !id.StartsWith("climate.", StringComparison.Ordinal)
                ? null
                : new(
                    Number(attributes, "current_temperature"),
                    Number(attributes, "temperature"),
                    Number(attributes, "min_temp"),
                    Number(attributes, "max_temp"),
                    Text(attributes, "hvac_action"),
                    attributes.ValueKind is JsonValueKind.Object
                    && attributes.TryGetProperty("hvac_modes", out var modes)
                    && modes.ValueKind is JsonValueKind.Array
                        ? [.. modes.EnumerateArray().Select(m => m.ToString())]
                        : []
                ),
        };
    }

    private static string? Text(JsonElement of, string name) =>
        of.ValueKind is JsonValueKind.Object
        && of.TryGetProperty(name, out var value)
        && value.ValueKind is JsonValueKind.String
            ? value.GetString()
            : null;

    private static double? Number(JsonElement of, string name) =>
        of.ValueKind is JsonValueKind.Object
        && of.TryGetProperty(name, out var value)
        && value.ValueKind is JsonValueKind.Number
            ? value.GetDouble()
            : null;

    private static DateTimeOffset Time(JsonElement of, string name) =>
        DateTimeOffset.TryParse(
            Text(of, name),
            CultureInfo.InvariantCulture,
            DateTimeStyles.AssumeUniversal,
            out var time
        )
            ? time
            : default;
}
