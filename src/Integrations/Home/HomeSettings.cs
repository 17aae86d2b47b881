using System.ComponentModel.DataAnnotations;

namespace Jarvis.Integrations.Home;

/// <summary>
/// The exposed entities, their limits and the residents. Properties omitted from JSON keep their defaults.
/// </summary>
public sealed record HomeSettings
{
    internal const int MaxEntities = 500;

    /// <summary>The exposed Home Assistant entities. All others are neither shown nor controlled.</summary>
    [Length(0, MaxEntities)]
    public IReadOnlyList<ExposedEntity> Entities { get; set; } = [];

    /// <summary>The minimum thermostat target, in Home Assistant's temperature unit.</summary>
    [Range(-50, 150)]
    public double LeastTemperature { get; set; } = 10;

    /// <summary>The maximum thermostat target, in Home Assistant's temperature unit.</summary>
    [Range(-50, 150)]
    public double MostTemperature { get; set; } = 26;

    /// <summary>The domains whose services may be called. Locks and thermostats have dedicated tools.</summary>
    [Length(0, 32)]
    public IReadOnlyList<string> Domains { get; set; } = ["cover", "fan", "light", "media_player", "scene", "switch"];

    public PresenceSettings Presence { get; set; } = new();
}

/// <summary>An exposed entity with the name that an administrator gave it.</summary>
public sealed record ExposedEntity(
    [property: Required, StringLength(255, MinimumLength = 3)] string Id,
    [property: Required, StringLength(60, MinimumLength = 1)] string Name
)
{
    internal string Domain => Id[..Math.Max(0, Id.IndexOf('.', StringComparison.Ordinal))];
}

/// <summary>Settings for presence detection.</summary>
public sealed record PresenceSettings
{
    internal const int MaxPeople = 32;

    public bool On { get; set; } = true;

    /// <summary>The retention of the presence history, in days.</summary>
    [Range(1, 365)]
    public int KeepDays { get; set; } = 30;

    /// <summary>The node that checks its network for phones, and its cluster; null for none.</summary>
    [StringLength(63)]
    public string? Node { get; init; }

    [StringLength(32)]
    public string? Cluster { get; init; }

    [Length(0, MaxPeople)]
    public IReadOnlyList<Resident> People { get; set; } = [];
}

/// <summary>A resident and the sources of their presence.</summary>
public sealed record Resident
{
    [Required, StringLength(40, MinimumLength = 1)]
    public required string Name { get; init; }

    /// <summary>A Home Assistant <c>person</c> or <c>device_tracker</c> entity; null for none.</summary>
    [StringLength(255)]
    public string? Entity { get; init; }

    /// <summary>The IP address of the resident's phone on the node's network; null for none.</summary>
    [StringLength(45)]
    public string? Phone { get; init; }

    /// <summary>The resident's face name in Frigate; null to use the resident's name.</summary>
    [StringLength(60)]
    public string? Face { get; init; }
}
