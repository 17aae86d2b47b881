using System.Text.Json;

namespace Jarvis.Simulator.Scenarios;

/// <summary>The built-in scenarios.</summary>
internal static class ScenarioCatalog
{
    public static readonly IReadOnlyList<string> Names = ["homelab", "three-nodes", "fleet"];

    private static readonly Lazy<Scenario> Homelab = new(() => Read("homelab"));
    private static readonly Lazy<Scenario> ThreeNodes = new(() => Read("three-nodes"));

    /// <summary>
    /// Returns a built-in scenario, which other simulators may share and callers must not modify. The node and guest
    /// counts apply only to the fleet.
    /// </summary>
    public static Scenario Load(string name, int nodes = 10, int guests = 200) =>
        name switch
        {
            "fleet" => FleetScenario.Build(nodes, guests),
            "homelab" => Homelab.Value,
            "three-nodes" => ThreeNodes.Value,
            _ => throw new ArgumentException(
                $"unknown scenario '{name}'; valid scenarios: {string.Join(", ", Names)}",
                nameof(name)
            ),
        };

    /// <summary>Returns the scenario with an empty storage <c>pbs</c>, unless it has a backup server already.</summary>
    public static Scenario WithBackupServer(Scenario scenario) =>
        scenario.Storages.Any(storage => storage.Type == "pbs")
            ? scenario
            : scenario with
            {
                Storages =
                [
                    .. scenario.Storages,
                    new StorageSpec
                    {
                        Id = "pbs",
                        Type = "pbs",
                        Content = "backup",
                        Shared = true,
                        TotalGib = 100_000,
                    },
                ],
            };

    /// <summary>Returns the scenario for <see cref="SimulatorOptions.IsQuick"/>. Of a start option, only the order remains.</summary>
    public static Scenario WithQuickPower(Scenario scenario) =>
        scenario with
        {
            IsQuick = true,
            Guests = [.. scenario.Guests.Select(guest => guest with { Startup = guest.Startup?.Split(',')[0] })],
        };

    private static Scenario Read(string name)
    {
        using var stream = typeof(ScenarioCatalog).Assembly.GetManifestResourceStream(name + ".json")
            ?? throw new InvalidOperationException($"scenario {name} is not embedded");
        return JsonSerializer.Deserialize(stream, ScenarioJsonContext.Default.Scenario)
            ?? throw new InvalidOperationException($"scenario {name} is empty");
    }
}
