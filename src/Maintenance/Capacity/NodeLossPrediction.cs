using Jarvis.Platform.Core;

namespace Jarvis.Maintenance.Capacity;

/// <summary>What happens if a node fails. <c>ResetNodes</c> lists the nodes that fence themselves without quorum.</summary>
public sealed record NodeLossPrediction(
    string Cluster,
    string Node,
    bool Quorate,
    [Unit(UnitKind.Count)] int RemainingVotes,
    [Unit(UnitKind.Count)] int RequiredVotes,
    IReadOnlyList<string> ResetNodes,
    IReadOnlyList<GuestRecovery> Guests,
    IReadOnlyList<string> Warnings
);

/// <summary>The outcome for a guest of the failed node. <c>Target</c> is the node to which HA moves the guest.</summary>
public sealed record GuestRecovery(
    [Unit(UnitKind.GuestId)] int Vmid,
    string Name,
    RecoveryOutcome Outcome,
    string? Target,
    string? Reason
)
{
    /// <summary>The next step that helps the guest to restart; null if there is none.</summary>
    public RecoveryFix? Fix { get; init; }
}

public enum RecoveryFix
{
    AddToHa,
    CreateReplicationJob,
    RunReplication,

    /// <summary>A disk is on a local storage that does not support replication.</summary>
    MoveDisk,
}

public enum RecoveryOutcome
{
    Down,
    Unknown,
    Restarts,

    /// <summary>The guest is not running now, and is not started.</summary>
    Stopped,
}
