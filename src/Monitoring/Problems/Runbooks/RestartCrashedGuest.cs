using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Planning;
using Jarvis.Safety;

namespace Jarvis.Monitoring.Problems;

/// <summary>The shared logic for restarting crashed VMs and containers.</summary>
internal abstract class RestartCrashedGuest(GuestType type) : Runbook
{
    public override string AlertKind => AlertKinds.GuestCrashed;

    public override bool HandlesWarnings => true;

    public override Kind TargetKind => Kind.Guest;

    public override AutonomyLevel RequiredAutonomy => AutonomyLevel.Act;

    public override TimeSpan CoolDown => TimeSpan.FromSeconds(60);

    public override bool AppliesTo(RunbookContext context) =>
        context.Guest is { Template: false } guest && guest.Type == type;

    public override ValueTask<RemediationPlan> PlanAsync(RunbookContext context, CancellationToken cancellationToken) =>
        new(Plan(context));

    public override ValueTask<bool?> IsFixedAsync(RunbookContext context, CancellationToken cancellationToken) =>
        new(context.Guest is { Missing: false, Status: GuestStatus.Running });

    private static RemediationPlan Plan(RunbookContext context)
    {
        if (context.Guest is not { Missing: false } guest)
        {
            return new RemediationPlan.Blocked($"{context.Resource.DescribeCapitalized()} is no longer listed.");
        }

        if (context.Snapshot.Node(guest.Node) is not { Status: NodeStatus.Online, Missing: false })
        {
            return new RemediationPlan.Blocked($"The guest's node {guest.Node} is not online.");
        }

        if (guest.Lock is { } lockName)
        {
            return new RemediationPlan.Blocked($"{guest.DisplayName} is locked ({lockName}).");
        }

        if (guest.HaState is { Length: > 0 } state and not "ignored")
        {
            return new RemediationPlan.Blocked($"{guest.DisplayName} is managed by HA ({state}).");
        }

        return new RemediationPlan.Call(
            new() { ["guest"] = guest.Vmid },
            $"Start {guest.LiveName} on {guest.LiveNode}",
            context.GetAlertFacts<GuestStopFacts>()?.ProofOfCrash is null
                ? UnprovenStops.GetApprovalReason(guest)
                : null
        );
    }
}
