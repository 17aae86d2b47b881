using Jarvis.Operations.Guests;
using Jarvis.Operations.Nodes;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Updates;

/// <summary>What a rolling update will do on one node.</summary>
internal sealed record NodeUpdatePlan(RollingUpdateNode Node)
{
    /// <summary>The packages to upgrade, or null if the upgrade is not requested or not possible.</summary>
    public PendingUpgrade? Packages { get; init; }
    public Drain Drain { get; init; } = new(Node.Name, [], []);
    public IReadOnlyList<PlanWarning> Warnings { get; init; } = [];

    /// <summary>Whether the run skips the node, unless its refreshed package lists have updates.</summary>
    public bool IsUpToDate { get; init; }

    /// <summary>Why this plan skips the node. It is not stored with the update.</summary>
    public CauseCode? SkipCause { get; init; }

    /// <summary>Whether the node will be drained and rebooted, as opposed to skipped, done or already rebooted.</summary>
    public bool IsDue =>
        Node
            is { State: RollingUpdateNodeState.Pending }
                or { State: RollingUpdateNodeState.InProgress, Step: not RollingUpdateStep.Return };

    /// <summary>Returns the guests that need the permission to shut down. Including Jarvis's own guest has given it.</summary>
    public List<UnmovableGuest> ListBlockingGuests() => [.. Drain.Unmovable.Where(u => !Drain.Own.Contains(u.Guest))];
}
