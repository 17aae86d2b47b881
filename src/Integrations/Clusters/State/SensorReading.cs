using System.Text.Json.Serialization;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;

namespace Jarvis.Integrations.Clusters;

/// <summary>Fans are measured in RPM, power in watts, and the other kinds in degrees Celsius.</summary>
[JsonConverter(typeof(CamelCaseEnumConverter<SensorKind>))]
public enum SensorKind
{
    Cpu,
    Nvme,
    Disk,

    /// <summary>The temperature of the mainboard or a card.</summary>
    Other,
    Fan,
    Power,
}

[JsonConverter(typeof(CamelCaseEnumConverter<SensorState>))]
public enum SensorState
{
    Unknown,
    Ok,

    /// <summary>The sensor has a value, but no limit to compare it with.</summary>
    NoLimit,
    Warning,
    Critical,

    /// <summary>A hard disk that is left alone so that it can sleep, or a fan that its controller has stopped.</summary>
    Idle,

    /// <summary>A fan header without a fan that has turned in the last 30 days.</summary>
    Unused,

    /// <summary>A fan that used to turn.</summary>
    Stopped,
}

/// <summary>A hardware sensor of a node.</summary>
/// <param name="Id">Unique on the node, and stable across reboots.</param>
/// <param name="Kind">What the sensor measures.</param>
/// <param name="Name">The display name.</param>
/// <param name="Value">Null if the sensor was not read.</param>
public sealed record SensorReading(string Id, SensorKind Kind, string Name, double? Value)
{
    public SensorState State { get; init; }

    /// <summary>Null for fans, power, and temperatures that are not judged.</summary>
    public TemperatureLimits? Limits { get; init; }

    /// <summary>The kernel's chip and label, such as <c>coretemp Package id 0</c>.</summary>
    internal string? ChipLabel { get; init; }

    /// <summary>A further sensor of a device, such as a CPU core. It has no history and raises no alert.</summary>
    internal bool IsDetail { get; init; }

    /// <summary>When a disk was queried. Null for the other sensors, which every read queries.</summary>
    internal DateTimeOffset? QueriedAt { get; init; }

    internal bool IsTemperature => Kind is not (SensorKind.Fan or SensorKind.Power);

    /// <summary>Boards report inputs that are not connected as -62 or 127 °C, and nothing tells them from real ones.</summary>
    internal bool IsReliable => Kind is not SensorKind.Other;

    internal bool HasProblem => State is SensorState.Warning or SensorState.Critical or SensorState.Stopped;
}

/// <param name="WarningCelsius">The temperature from which the device is too warm.</param>
/// <param name="CriticalCelsius">The temperature from which the device can fail.</param>
/// <param name="FromDevice">False if the device reports no plausible limit, so that defaults apply.</param>
public sealed record TemperatureLimits(
    [Unit(UnitKind.Celsius)] double WarningCelsius,
    [Unit(UnitKind.Celsius)] double CriticalCelsius,
    bool FromDevice
);
