using Jarvis.Safety;

namespace Jarvis.Integrations.Clusters;

/// <summary>
/// The entry point for recovery. The gate calls it for each run of its tools whose end it did not see, and again later
/// while the result is <see cref="RunState.Unknown"/>.
/// </summary>
internal interface IRunReconciler
{
    bool Handles(string tool);

    ValueTask<Reconciled> ReconcileAsync(UnfinishedRun run, CancellationToken cancellationToken);
}
