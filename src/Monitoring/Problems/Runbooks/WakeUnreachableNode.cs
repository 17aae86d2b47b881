using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Planning;
using Jarvis.Safety;

namespace Jarvis.Monitoring.Problems;

/// <summary>
/// Sends a Wake-on-LAN packet to an offline node. The incident, not the tool call, waits for the node to boot.
/// </summary>
internal sealed class WakeUnreachableNode : Runbook
{
    public override string Name => "wake-unreachable-node";

    public override string Summary => "Uses Wake-on-LAN to power on a node that went offline unexpectedly.";

    public override string AlertKind => AlertKinds.NodeOffline;

    public override bool HandlesWarnings => true;

    public override string Tool => "wake_node";

    public override Kind TargetKind => Kind.Node;

    public override AutonomyLevel RequiredAutonomy => AutonomyLevel.Act;

    public override TimeSpan CoolDown => TimeSpan.FromSeconds(120);

    // A server's memory test alone can take minutes. The first retry comes early in case the first packet was lost.
    public override TimeSpan GetVerificationTimeout(int attempt) => TimeSpan.FromSeconds(attempt == 1 ? 60 : 120);

    public override bool AppliesTo(RunbookContext context) => context.TargetNode is not null;

    public override ValueTask<RemediationPlan> PlanAsync(RunbookContext context, CancellationToken cancellationToken)
    {
        var node = context.TargetNode!;
        return new(
            context.Snapshot.View.Guests.Any(g => g.Node == node.Name && g.HaState is "fence" or "recovery")
                ? new RemediationPlan.Blocked(
                    $"HA is recovering the guests of {node.Name} on other nodes. Waking it now could make them run twice."
                )
                : new RemediationPlan.Call(
                    new() { ["node"] = node.Name, ["wait_s"] = 0 },
                    $"Power on {node.Name} with Wake-on-LAN"
                )
        );
    }

    public override ValueTask<bool?> IsFixedAsync(RunbookContext context, CancellationToken cancellationToken) =>
        new(context.TargetNode is { Status: NodeStatus.Online, Missing: false });
}
