namespace Jarvis.Assistant.Investigation;

/// <summary>A version of a configuration. It includes its predecessor, so its diff outlives the older row.</summary>
internal sealed class ConfigVersionRow
{
    public long Id { get; set; }

    public required string Cluster { get; set; }

    public required ConfigKind Kind { get; set; }

    public required string Name { get; set; }

    public string? Node { get; set; }

    /// <summary>The settings as a JSON object, without secrets.</summary>
    public required string Settings { get; set; }

    /// <summary>Null for the first version, which is not a change, and for a boot or a reported change.</summary>
    public string? PreviousSettings { get; set; }

    public required DateTimeOffset At { get; set; }

    /// <inheritdoc cref="ChangeEntry.NotBefore"/>
    public DateTimeOffset? NotBefore { get; set; }

    public string? User { get; set; }

    /// <summary>When Proxmox last returned this version. Saved hourly, to limit disk writes.</summary>
    public required DateTimeOffset SeenAt { get; set; }
}
