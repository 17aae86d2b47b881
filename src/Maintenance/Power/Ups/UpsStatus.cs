using System.Text.Json.Serialization;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;

namespace Jarvis.Maintenance.Power;

[JsonConverter(typeof(CamelCaseEnumConverter<UpsState>))]
public enum UpsState
{
    /// <summary>The UPS has not been polled yet.</summary>
    Unknown,

    /// <summary>Mains power is present.</summary>
    Online,
    OnBattery,

    /// <summary>The UPS is testing its battery, which is not a power cut.</summary>
    Calibrating,

    /// <summary>The UPS has switched its outlets off.</summary>
    Off,

    /// <summary>The last poll failed, so nothing is known about the power.</summary>
    NoContact,
}

/// <summary>The result of the last poll of a UPS. Without contact, all flags are false and all readings are null.</summary>
public sealed record UpsStatus
{
    public required string Key { get; init; }
    public required string Name { get; init; }
    public required UpsState State { get; init; }

    /// <summary>When this state was first seen since Jarvis started.</summary>
    public required DateTimeOffset Since { get; init; }
    public bool Simulated { get; init; }

    /// <summary>The key of the cluster that the UPS powers, or null if none is assigned.</summary>
    public string? Cluster { get; init; }

    /// <summary>The nodes that the UPS powers. Empty means all nodes of the cluster.</summary>
    public IReadOnlyList<string> Nodes { get; init; } = [];
    public DateTimeOffset? CheckedAt { get; init; }
    public DateTimeOffset? LastContactAt { get; init; }

    /// <summary>The state before contact was lost. Null while there is contact.</summary>
    public UpsState? LastKnownState { get; init; }

    /// <summary>When the power cut began. It is kept while contact is lost.</summary>
    public DateTimeOffset? OnBatterySince { get; init; }

    /// <summary>Why there is no contact.</summary>
    public string? Error { get; init; }
    public bool LowBattery { get; init; }
    public bool ReplaceBattery { get; init; }

    /// <summary>NUT's primary monitor has ordered its clients to shut down.</summary>
    public bool ForcedShutdown { get; init; }

    /// <summary>Whether that order is left over from an earlier shutdown. Power plans then ignore it.</summary>
    public bool ForcedShutdownStale { get; init; }
    public bool Overloaded { get; init; }

    /// <summary>The load is connected directly to mains power, without battery protection.</summary>
    public bool Bypass { get; init; }
    public bool Alarm { get; init; }

    /// <summary>The cause of the alarm. This is untrusted text from the UPS.</summary>
    public string? AlarmText { get; init; }
    public bool Charging { get; init; }

    [Unit(UnitKind.Percent)]
    public double? ChargePercent { get; init; }

    /// <summary>The UPS's own estimate of how long the battery lasts at the current load.</summary>
    [Unit(UnitKind.Seconds)]
    public double? RuntimeSeconds { get; init; }

    [Unit(UnitKind.Percent)]
    public double? LoadPercent { get; init; }

    /// <summary>The power drawn by everything that is connected to the UPS.</summary>
    [Unit(UnitKind.Watts)]
    public double? Watts { get; init; }

    /// <summary>Whether the watts are calculated from the load and the rated power.</summary>
    public bool WattsEstimated { get; init; }

    [Unit(UnitKind.Volts)]
    public double? InputVolts { get; init; }

    /// <summary>The charge at which the UPS reports a low battery.</summary>
    [Unit(UnitKind.Percent)]
    public double? LowChargePercent { get; init; }

    /// <summary>The runtime at which the UPS reports a low battery.</summary>
    [Unit(UnitKind.Seconds)]
    public double? LowRuntimeSeconds { get; init; }

    /// <summary>Manufacturer and model. This is untrusted text from the UPS.</summary>
    public string? Model { get; init; }

    internal UpsTrend Trend { get; init; } = UpsTrend.Empty;

    internal bool HasContact => State is not (UpsState.Unknown or UpsState.NoContact);

    internal string Target => $"ups/{Key}";

    internal bool Powers(string cluster, string node) =>
        Cluster == cluster && (Nodes.Count == 0 || Nodes.Contains(node, StringComparer.Ordinal));
}
