using System.Text.Json.Serialization;
using Jarvis.Server.Events;

namespace Jarvis.Server.SmartHome;

/// <summary>Whether Home Assistant tells what happens.</summary>
[JsonConverter(typeof(CamelCase<HomeLink>))]
public enum HomeLink
{
    None,
    Connecting,
    Online,
    Offline,
}

[JsonConverter(typeof(CamelCase<LockState>))]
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

/// <summary>Where somebody is: just is less than ten minutes, long a day and more.</summary>
[JsonConverter(typeof(CamelCase<PresenceState>))]
public enum PresenceState
{
    Home,
    JustLeft,
    Away,
    JustArrived,
    ExtendedAway,
}

/// <summary>A thermostat; temperatures are in the unit of the house, and null where it does not tell them.</summary>
public sealed record ThermostatView(
    string Id,
    string Name,
    string Mode,
    string? Action,
    double? Current,
    double? Target,
    double Least,
    double Most,
    IReadOnlyList<string> Modes
);

public sealed record LockView(string Id, string Name, LockState State, DateTimeOffset Since);

/// <summary>Anything else that is exposed, with its state in its own words.</summary>
public sealed record ThingView(string Id, string Name, string State, string? Unit, DateTimeOffset Since);

/// <summary>Somebody who lives there. Without a state it is not known where they are, and <c>Why</c> says why.</summary>
public sealed record PersonView(string Name, PresenceState? State, DateTimeOffset? Since, string? Why);

/// <summary>How Home Assistant is reached, and since when it is so.</summary>
public sealed record HomeLinkView(
    HomeLink State,
    DateTimeOffset Since,
    string? Why,
    string Name,
    string Version,
    bool Simulated
);

/// <summary>The house as it was told last: while the link is not online, nothing of it is known to be so still.</summary>
public sealed record HomeView(
    HomeLinkView Link,
    string Unit,
    IReadOnlyList<ThermostatView> Thermostats,
    IReadOnlyList<LockView> Locks,
    IReadOnlyList<ThingView> Things,
    IReadOnlyList<PersonView> People,
    bool Presence
);

/// <summary>Somebody came or went.</summary>
public sealed record PresenceRow(string Person, bool Home, DateTimeOffset At);
