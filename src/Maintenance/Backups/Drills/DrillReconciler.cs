using System.Data.Common;
using Jarvis.Integrations.Clusters;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Backups;

/// <summary>
/// Reports the result of an interrupted drill to the gate once its cleanup has ended, so that the audit log records
/// what happened to the temporary guest.
/// </summary>
internal sealed class DrillReconciler(RestoreDrillStore store) : IRunReconciler
{
    public bool Handles(string tool) => tool is "test_restore";

    public async ValueTask<Reconciled> ReconcileAsync(UnfinishedRun run, CancellationToken cancellationToken)
    {
        StoredDrill? drill;
        try
        {
            drill = await store.FindByAuditIdAsync(run.AuditId, cancellationToken);
        }
        catch (DbException e)
        {
            return new(RunState.Unknown, e.Message);
        }

        if (drill is null)
        {
            return new(RunState.Failed, "The run was interrupted, and no restore test is recorded for it.");
        }

        if (drill.Cleanup is RestoreDrillCleanup.Pending)
        {
            return new(RunState.Unknown, $"Temporary guest {drill.TemporaryVmid} has not been removed yet.");
        }

        var cleanup = drill.CleanupMessage ?? $"Temporary guest {drill.TemporaryVmid} was removed.";
        return new(
            drill.Result is RestoreDrillResult.Passed ? RunState.Completed : RunState.Failed,
            $"{drill.Message} {cleanup}"
        );
    }
}
