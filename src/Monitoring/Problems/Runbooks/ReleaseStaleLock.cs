using Jarvis.Operations.Planning;
using Jarvis.Safety;

namespace Jarvis.Monitoring.Problems;

/// <summary>
/// Proposes removing a stale guest lock. It always needs approval, because removing a lock that is still in use can
/// corrupt disks.
/// </summary>
internal sealed class ReleaseStaleLock : Runbook
{
    public override string Name => "release-stale-lock";

    public override string Summary => "Proposes removing a guest lock that a task left behind.";

    public override string AlertKind => AlertKinds.StaleLock;

    public override bool HandlesWarnings => true;

    public override string Tool => "unlock_guest";

    public override Kind TargetKind => Kind.Guest;

    public override AutonomyLevel RequiredAutonomy => AutonomyLevel.Propose;

    public override TimeSpan CoolDown => TimeSpan.FromMinutes(10);

    public override TimeSpan GetVerificationTimeout(int attempt) => TimeSpan.FromSeconds(30);

    public override bool AppliesTo(RunbookContext context) => context.Guest is not null;

    public override ValueTask<RemediationPlan> PlanAsync(RunbookContext context, CancellationToken cancellationToken) =>
        new(
            context.Guest is { Missing: false, Lock: { } lockName } guest
                ? new RemediationPlan.Call(
                    new() { ["guest"] = guest.Vmid },
                    $"Remove the {lockName} lock from {guest.LiveName}"
                )
                : new RemediationPlan.Blocked(
                    $"{context.Resource.DescribeCapitalized(context.Snapshot)} is not locked."
                )
        );

    public override ValueTask<bool?> IsFixedAsync(RunbookContext context, CancellationToken cancellationToken) =>
        new(context.Guest is { Missing: false, Lock: null });
}
