using Jarvis.Safety;
using Jarvis.Server.Operations.Migration;
using Jarvis.Server.Operations.Packages;

namespace Jarvis.Server.Automation.RollingUpdates;

/// <summary>What a rolling update will do on one node.</summary>
internal sealed record NodeUpdatePlan(RollingUpdateNode Node)
{
    /// <summary>The packages to upgrade, or null if the upgrade is not requested or not possible.</summary>
    public PendingUpgrade? Packages { get; init; }
    public IReadOnlyList<PreparedMigration> Migrations { get; init; } = [];
    public IReadOnlyList<UnmovableGuest> Unmovable { get; init; } = [];
    public IReadOnlyList<PlanWarning> Warnings { get; init; } = [];

    /// <summary>Why this plan skips the node. It is not stored with the update.</summary>
    public CauseCode? SkipCause { get; init; }

    /// <summary>Whether the node will be drained and rebooted, as opposed to skipped, done or already rebooted.</summary>
    public bool IsDue =>
        Node
            is { State: RollingUpdateNodeState.Pending }
                or { State: RollingUpdateNodeState.InProgress, Step: not RollingUpdateStep.Return };
}
