using System.Text.Json.Serialization;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;

namespace Jarvis.Integrations.Home;

/// <summary>The state of the connection to Home Assistant.</summary>
[JsonConverter(typeof(CamelCaseEnumConverter<HomeLink>))]
public enum HomeLink
{
    None,
    Connecting,
    Online,
    Offline,
}

[JsonConverter(typeof(CamelCaseEnumConverter<LockState>))]
public enum LockState
{
    Locked,
    Unlocked,
    Locking,
    Unlocking,
    Jammed,
    Open,
    Unknown,
}

/// <summary>A resident's presence. "Just" means less than ten minutes ago; "extended" means a day or more.</summary>
[JsonConverter(typeof(CamelCaseEnumConverter<PresenceState>))]
public enum PresenceState
{
    Home,
    JustLeft,
    Away,
    JustArrived,
    ExtendedAway,
}

/// <summary>
/// A thermostat. Temperatures are in Home Assistant's unit, and null if not reported. <c>least</c> and <c>most</c> are
/// the target limits.
/// </summary>
public sealed record ThermostatView(
    string Id,
    string Name,
    string Mode,
    string? Action,
    [Unit(UnitKind.StatedInResult)] double? Current,
    [Unit(UnitKind.StatedInResult)] double? Target,
    [Unit(UnitKind.StatedInResult)] double Min,
    [Unit(UnitKind.StatedInResult)] double Max,
    IReadOnlyList<string> Modes
);

public sealed record LockView(string Id, string Name, LockState State, DateTimeOffset Since);

/// <summary>Any other exposed entity, with its raw state.</summary>
public sealed record HomeEntityView(string Id, string Name, string State, string? Unit, DateTimeOffset Since);

/// <summary>A resident. If the presence is unknown, the state is null and <c>reason</c> gives the reason.</summary>
public sealed record PersonView(string Name, PresenceState? State, DateTimeOffset? Since, string? Reason);

/// <summary>
/// The state of the Home Assistant connection and when it last changed. <c>reason</c> is the error, if any.
/// </summary>
public sealed record HomeLinkView(
    HomeLink State,
    DateTimeOffset Since,
    string? Reason,
    string Name,
    string Version,
    bool Simulated
);

/// <summary>The last reported smart home state. It may be stale while the connection is not online.</summary>
public sealed record HomeView(
    HomeLinkView Link,
    string Unit,
    IReadOnlyList<ThermostatView> Thermostats,
    IReadOnlyList<LockView> Locks,
    IReadOnlyList<HomeEntityView> Entities,
    IReadOnlyList<PersonView> People,
    bool Presence
);

/// <summary>An arrival or departure.</summary>
public sealed record PresenceRow(string Person, bool Home, DateTimeOffset At);
