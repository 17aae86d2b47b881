using Jarvis.Integrations.Clusters;

namespace Jarvis.Assistant.Investigation;

internal enum RebootKind
{
    /// <summary>The journal does not show how the previous boot ended.</summary>
    Unknown,
    Requested,
    Fenced,
    KernelCrash,
    AbruptEnd,
}

/// <summary>A boot of a node, and how the previous one ended.</summary>
/// <param name="Kind">The classification.</param>
/// <param name="BootedAt">The time of the boot.</param>
/// <param name="Summary">The classification in whole sentences that name the node.</param>
internal sealed record NodeReboot(RebootKind Kind, DateTimeOffset BootedAt, string Summary)
{
    /// <summary>When the shutdown began or, without one, the time of the last line. Null if unknown.</summary>
    public DateTimeOffset? EndedAt { get; init; }

    /// <summary>Who or what requested the reboot, if that is known.</summary>
    public string? RequestedBy { get; init; }

    public IReadOnlyList<JournalEntry> Evidence { get; init; } = [];
}

/// <summary>A reboot that Jarvis requested, with the tool that did so and the user for whom it ran.</summary>
internal sealed record RebootRequest(DateTimeOffset At, string? Tool, string? User);
