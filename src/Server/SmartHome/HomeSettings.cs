using System.ComponentModel.DataAnnotations;

namespace Jarvis.Server.SmartHome;

/// <summary>What of the house is shown and may be used, and who lives there. What JSON leaves out keeps its value.</summary>
public sealed record HomeSettings
{
    /// <summary>Entities of Home Assistant; all others are neither shown nor used.</summary>
    [Length(0, 500)]
    public IReadOnlyList<ExposedEntity> Entities { get; set; } = [];

    /// <summary>What thermostats may be set to at least, in the unit of the house.</summary>
    [Range(-50, 150)]
    public double LeastTemperature { get; set; } = 10;

    /// <summary>What thermostats may be set to at most, in the unit of the house.</summary>
    [Range(-50, 150)]
    public double MostTemperature { get; set; } = 26;

    /// <summary>Domains whose services may be called. Locks and thermostats have tools of their own.</summary>
    [Length(0, 32)]
    public IReadOnlyList<string> Domains { get; set; } = ["cover", "fan", "light", "media_player", "scene", "switch"];

    public PresenceSettings Presence { get; set; } = new();
}

/// <summary>An entity with the name that an administrator gave it here.</summary>
public sealed record ExposedEntity(
    [property: Required, StringLength(255, MinimumLength = 3)] string Id,
    [property: Required, StringLength(60, MinimumLength = 1)] string Name
)
{
    internal string Domain => Id[..Math.Max(0, Id.IndexOf('.', StringComparison.Ordinal))];
}

/// <summary>Whether and how it is noted who is at home.</summary>
public sealed record PresenceSettings
{
    public bool On { get; set; } = true;

    /// <summary>For how many days it is kept who came and went when.</summary>
    [Range(1, 365)]
    public int KeepDays { get; set; } = 30;

    /// <summary>The node that looks for phones in its network, and its cluster; null for none.</summary>
    [StringLength(63)]
    public string? Node { get; init; }

    [StringLength(32)]
    public string? Cluster { get; init; }

    [Length(0, 32)]
    public IReadOnlyList<Resident> People { get; set; } = [];
}

/// <summary>Somebody who lives there, and how it is known where they are.</summary>
public sealed record Resident
{
    [Required, StringLength(40, MinimumLength = 1)]
    public required string Name { get; init; }

    /// <summary>A <c>person</c> or <c>device_tracker</c> of Home Assistant; null for none.</summary>
    [StringLength(255)]
    public string? Entity { get; init; }

    /// <summary>The address of their phone in the network of the node; null for none.</summary>
    [StringLength(45)]
    public string? Phone { get; init; }

    /// <summary>What the cameras call their face; null for their name.</summary>
    [StringLength(60)]
    public string? Face { get; init; }
}
