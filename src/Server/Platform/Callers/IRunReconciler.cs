using Jarvis.Safety;

namespace Jarvis.Server.Platform.Callers;

/// <summary>Determines the outcome of unfinished runs for tools that keep their own record of progress.</summary>
internal interface IRunReconciler
{
    bool Handles(string tool);

    ValueTask<Reconciled> ReconcileAsync(UnfinishedRun run, CancellationToken cancellationToken);
}
