using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Planning;
using Jarvis.Safety;

namespace Jarvis.Monitoring.Problems;

/// <summary>Restarts pvestatd on a node that sends no statistics. The gate requires approval for Proxmox's services.</summary>
internal sealed class RestartStatusDaemon : Runbook
{
    public override string Name => "restart-status-daemon";

    public override string Summary => "Restarts pvestatd on a node that does not report its status. It needs approval.";

    public override string AlertKind => AlertKinds.NodeNotReporting;

    public override bool HandlesWarnings => true;

    public override string Tool => "restart_service";

    public override Kind TargetKind => Kind.Service;

    public override AutonomyLevel RequiredAutonomy => AutonomyLevel.Act;

    public override TimeSpan CoolDown => TimeSpan.FromMinutes(15);

    public override TimeSpan GetVerificationTimeout(int attempt) => TimeSpan.FromMinutes(2);

    public override bool AppliesTo(RunbookContext context) => context.TargetNode is not null;

    public override ValueTask<RemediationPlan> PlanAsync(RunbookContext context, CancellationToken cancellationToken) =>
        new(
            new RemediationPlan.Call(
                new() { ["node"] = context.TargetNode!.Name, ["service"] = "pvestatd.service" },
                $"Restart pvestatd on {context.TargetNode.Name}"
            )
        );

    public override ValueTask<bool?> IsFixedAsync(RunbookContext context, CancellationToken cancellationToken) =>
        new(context.TargetNode is { Status: NodeStatus.Online, Missing: false });
}
