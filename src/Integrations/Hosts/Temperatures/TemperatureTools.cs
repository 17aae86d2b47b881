using System.ComponentModel;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Platform.Search;
using Jarvis.Safety;

namespace Jarvis.Integrations.Hosts;

/// <summary>The tool that reads the sensors of a node.</summary>
[RequiresIntegration(Integration.Ssh)]
internal sealed class TemperatureTools(
    TargetResolver resolver,
    NodeShellService shellService,
    SensorService sensors,
    ISharedPowerSource sharedPower
)
{
    [Tool(Tier.Green, Outside = false)]
    [Description("A node's sensor temperatures (CPU, NVMe, disks) with their limits, hottest first; fans and watts.")]
    [Examples(
        "how hot is {node}",
        "CPU temperature of {node}",
        "is {node} overheating",
        "show the temps",
        "thermal sensor readings on {node}",
        "are my servers running warm",
        "disk temperatures of {node}",
        "fan speeds on {node}",
        "how many watts does {node} draw",
        "how hot is {node} running",
        "temperature of {node}",
        "temperatures on all nodes",
        "the fans on {node} are loud",
        "{node} temps",
        "how warm are the hard drives",
        "NVMe temperature of {node}",
        "how many degrees is the CPU",
        "how much electricity do the servers use",
        "is anything getting too hot",
        "is {node} thermal throttling",
        "which node runs the hottest",
        "are the servers coping with the summer heat",
        "is {node} too hot",
        "is {number} degrees too hot for {node}",
        "why are the fans of {node} spinning",
        "how warm is {node}",
        "are temperatures ok"
    )]
    [Headline(
        "The hottest sensor of {node} reads {sensors(!mayBeUnconnected)(max celsius).celsius}.",
        "{?sensors}{node} has only mainboard inputs, which are unreliable if they are not connected.",
        "{node} reports no temperatures."
    )]
    [ShowWarning("sensors(state=warning,critical)", "[{device}][{?!device}{sensor}] is too hot: {celsius}.")]
    [ShowTable("sensors(!mayBeUnconnected)", "Sensor: [{device} ]{sensor} | Temperature: celsius")]
    [ShowTable("fans", "Fan: name | Speed: rpm | State: {?state!=ok}{state}")]
    [ShowFacts(
        "Power: watts | Idle disks, not read: unreadDisks(state=idle).device",
        "Disks without a reading: unreadDisks(state!=idle).device"
    )]
    [ShowList("ups", "Everything on {name} draws [{?estimated}about ]{watts} together.")]
    [ShowList("hints")]
    [ShowText(
        "{?sensors(mayBeUnconnected)}{?sensors(!mayBeUnconnected)}Mainboard inputs are unreliable if they are not connected.",
        IsDetail = true
    )]
    [ShowTable("sensors(mayBeUnconnected)", "Mainboard input: sensor | Temperature: celsius", IsDetail = true)]
    public async Task<NodeTemperature> GetNodeTemperatureAsync(
        NodeName node,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var (live, view) = resolver.GetNode(node, cluster);
        var errors = "";
        var reading = await sensors.ReadAsync(
            live,
            view.Name,
            async command =>
            {
                var result = await shellService.RunAsync(
                    shellService.GetShell(live, view.Name),
                    command,
                    cancellationToken
                );
                errors = NodeShellService.Tail(result.Errors.Trim());
                return result;
            },
            cancellationToken
        );
        if (reading is null || reading.Sensors.All(sensor => sensor.Value is null))
        {
            var details = string.Join(' ', [.. reading?.Hints ?? [], errors]);
            var reason = sensors.IsSimulated(live)
                ? "it is not running."
                : $"its kernel detects no sensors, as is usual in a virtual machine. {details}";
            throw new ReadFailedException($"{view.Name} reports no temperatures: {reason}".Trim());
        }

        var temperatures = reading.Sensors.Where(sensor => sensor.IsTemperature).ToList();
        return new(
            live.Key,
            view.Name,
            [
                .. ListKnown(temperatures)
                    .OrderBy(known => known.MayBeUnconnected)
                    .ThenByDescending(known => known.Celsius),
            ]
        )
        {
            UnreadDisks =
            [
                .. from sensor in temperatures
                where sensor.Value is null && sensor.Kind is SensorKind.Nvme or SensorKind.Disk
                select new UnreadDisk(sensor.Name, sensor.State),
            ],
            Fans =
            [
                .. from sensor in reading.Sensors
                where sensor.Kind is SensorKind.Fan && sensor.State is not SensorState.Unused
                select new FanSpeed(sensor.Name, sensor.Value, sensor.State),
            ],
            Watts = reading.Sensors.FirstOrDefault(sensor => sensor.Kind is SensorKind.Power)?.Value,
            Ups = sharedPower.List(live.Key, view.Name),
            Hints = reading.Hints,
        };
    }

    private static IEnumerable<Temperature> ListKnown(List<SensorReading> temperatures) =>
        from sensor in temperatures
        where sensor.Value is not null
        select new Temperature(sensor.ChipLabel ?? sensor.Name, sensor.Value.GetValueOrDefault())
        {
            Device = sensor.Kind is SensorKind.Nvme or SensorKind.Disk ? sensor.Name : null,
            State = sensor.State,
            Limits = sensor.Limits,
            CheckedAt = sensor.QueriedAt,
            MayBeUnconnected = !sensor.IsReliable,
        };
}

public sealed record NodeTemperature(string Cluster, string Node, IReadOnlyList<Temperature> Sensors)
{
    public IReadOnlyList<UnreadDisk> UnreadDisks { get; init; } = [];
    public IReadOnlyList<FanSpeed> Fans { get; init; } = [];

    /// <summary>The node's own power, from IPMI.</summary>
    [Unit(UnitKind.Watts)]
    public double? Watts { get; init; }
    public IReadOnlyList<SharedPower> Ups { get; init; } = [];
    public IReadOnlyList<string> Hints { get; init; } = [];
}

public sealed record Temperature(string Sensor, [Unit(UnitKind.Celsius)] double Celsius)
{
    public string? Device { get; init; }
    public SensorState State { get; init; }
    public TemperatureLimits? Limits { get; init; }

    /// <summary>When a disk was last queried, up to 15 minutes ago. Null for a sensor that was read just now.</summary>
    public DateTimeOffset? CheckedAt { get; init; }

    /// <summary>An input of the mainboard or a card. Its value can be meaningless, and raises no alert.</summary>
    public bool MayBeUnconnected { get; init; }
}

/// <summary>A disk without a current temperature: it is idle, or its state is unknown.</summary>
public sealed record UnreadDisk(string Device, SensorState State);

public sealed record FanSpeed(string Name, [Unit(UnitKind.Rpm)] double? Rpm, SensorState State);
