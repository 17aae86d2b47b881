namespace Jarvis.Maintenance.Power;

/// <summary>A power cut at one UPS. It outlasts a restart of Jarvis, unlike the UPS's own status.</summary>
/// <param name="Ups">The key of the UPS.</param>
/// <param name="LastSeenAt">The last poll that showed the cut, or an order to shut down.</param>
internal sealed record UpsCut(string Ups, DateTimeOffset LastSeenAt)
{
    /// <summary>When the cut began, less the time with mains power since. Null while mains power is back.</summary>
    public DateTimeOffset? Since { get; init; }

    /// <summary>The time on battery until mains power returned. It counts if the power soon fails again.</summary>
    public TimeSpan BatteryTime { get; init; }

    /// <summary>When the shutdown is due if no further reading arrives.</summary>
    public DateTimeOffset SilentDueAt { get; init; }

    /// <summary>The shutdown condition that was met. It holds until power returns, although the runtime grows as guests stop.</summary>
    public string? ShutdownReason { get; init; }

    /// <summary>Whether the battery was low or the power has failed again, so that a due shutdown waits for steady power.</summary>
    public bool IsUnsteady { get; init; }

    /// <summary>When NUT ordered the shutdown, if that order still counted at <see cref="LastSeenAt"/>.</summary>
    public DateTimeOffset? OrderedAt { get; init; }
}
