using System.Globalization;
using System.Text.Json.Nodes;

namespace Jarvis.Simulator.HomeAssistant;

/// <summary>The initial entities of the simulated home.</summary>
internal static class InitialEntities
{
    /// <summary>The IDs and names of the entities that a user would expose to an assistant.</summary>
    public static IReadOnlyList<(string Id, string Name)> Exposed { get; } =
    [
        ("climate.hallway", "Thermostat"),
        ("climate.bedroom", "Bedroom"),
        ("lock.front_door", "Front door"),
        ("lock.garage", "Garage"),
        ("light.porch", "Porch light"),
        ("cover.living_room", "Living room blinds"),
        ("scene.movie_night", "Movie night"),
        ("sensor.outdoor_temperature", "Outdoors"),
    ];

    /// <summary>The entity states that each scene sets.</summary>
    public static IReadOnlyList<(string Scene, string Entity, string State)> Scenes { get; } =
    [("scene.movie_night", "cover.living_room", "closed"), ("scene.movie_night", "light.porch", "off")];

    /// <summary>The areas, floors, labels and devices that a service call can target instead of entity IDs.</summary>
    public static IReadOnlyList<(string Key, string Id, string[] Entities)> Groups { get; } =
    [
        ("area_id", "garage", ["light.garage", "lock.garage"]),
        ("floor_id", "ground_floor", ["climate.hallway", "light.garage", "lock.front_door", "lock.garage"]),
        ("label_id", "night", ["light.garage"]),
        ("device_id", "6f1c2b7de0a94c53b8d7a0e4f5c61928", ["light.garage"]),
    ];

    public static IReadOnlyList<(string Id, string Name)> People { get; } =
    [("person.anna", "Anna"), ("person.ben", "Ben")];

    public static IEnumerable<(string Id, string State, JsonObject Attributes)> Create(int sensors)
    {
        yield return Climate("climate.hallway", "Thermostat", 20.4, 20.5);
        yield return Climate("climate.bedroom", "Bedroom", 18.2, 18);
        yield return ("lock.front_door", "locked", CreateAttributes("Front door", 1));
        yield return ("lock.garage", "locked", CreateAttributes("Garage", 0));
        yield return Light("light.porch", "Porch light");
        yield return Light("light.garage", "Garage light");
        yield return ("switch.coffee_machine", "off", new() { ["friendly_name"] = "Coffee machine" });
        yield return (
            "cover.living_room",
            "open",
            new()
            {
                ["current_position"] = 100,
                ["device_class"] = "blind",
                ["friendly_name"] = "Living room blinds",
                ["supported_features"] = 3,
            }
        );
        // A scene's state is "unknown" until it is first activated.
        yield return (
            "scene.movie_night",
            "unknown",
            new()
            {
                ["entity_id"] = new JsonArray([.. Scenes.Select(s => JsonValue.Create(s.Entity))]),
                ["id"] = "1717243200000",
                ["friendly_name"] = "Movie night",
            }
        );
        yield return ("sun.sun", "above_horizon", new() { ["friendly_name"] = "Sun" });
        yield return Sensor("sensor.outdoor_temperature", "Outdoors", 8);
        foreach (var (id, name) in People)
        {
            yield return (
                id,
                "home",
                new()
                {
                    ["editable"] = true,
                    ["id"] = name.ToLowerInvariant(),
                    ["device_trackers"] = new JsonArray($"device_tracker.{name.ToLowerInvariant()}_phone"),
                    ["friendly_name"] = name,
                }
            );
        }

        for (var i = 0; i < sensors; i++)
        {
            yield return Sensor(
                string.Create(CultureInfo.InvariantCulture, $"sensor.meter_{i:0000}"),
                string.Create(CultureInfo.InvariantCulture, $"Meter {i}"),
                i % 40
            );
        }
    }

    private static (string, string, JsonObject) Climate(string id, string name, double current, double target) =>
        (
            id,
            "heat",
            new()
            {
                ["hvac_modes"] = new JsonArray("heat", "off"),
                ["min_temp"] = 7.0,
                ["max_temp"] = 35.0,
                ["target_temp_step"] = 0.5,
                ["current_temperature"] = current,
                ["temperature"] = target,
                ["hvac_action"] = current < target ? "heating" : "idle",
                ["friendly_name"] = name,
                ["supported_features"] = 385,
            }
        );

    private static (string, string, JsonObject) Light(string id, string name) =>
        (
            id,
            "off",
            new()
            {
                ["supported_color_modes"] = new JsonArray("onoff"),
                ["color_mode"] = null,
                ["friendly_name"] = name,
                ["supported_features"] = 0,
            }
        );

    private static (string, string, JsonObject) Sensor(string id, string name, double value) =>
        (
            id,
            value.ToString("0.0", CultureInfo.InvariantCulture),
            new()
            {
                ["state_class"] = "measurement",
                ["unit_of_measurement"] = "°C",
                ["device_class"] = "temperature",
                ["friendly_name"] = name,
            }
        );

    private static JsonObject CreateAttributes(string name, int features) =>
        new() { ["friendly_name"] = name, ["supported_features"] = features };
}
