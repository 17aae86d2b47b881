using Jarvis.Integrations.Clusters;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Power;

/// <summary>Settles a run that a restart interrupted. The sequence itself is continued by the power plan or a user.</summary>
internal sealed class PowerSequenceReconciler : IRunReconciler
{
    public bool Handles(string tool) =>
        tool is "shutdown_node" or "shutdown_cluster" or "start_cluster" or "run_power_plan";

    public ValueTask<Reconciled> ReconcileAsync(UnfinishedRun run, CancellationToken cancellationToken) =>
        ValueTask.FromResult(
            new Reconciled(RunState.Failed, "The run did not finish. The Power page shows how far it got.")
        );
}
