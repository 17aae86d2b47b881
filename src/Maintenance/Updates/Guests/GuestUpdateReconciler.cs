using Jarvis.Integrations.Clusters;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Updates;

/// <summary>
/// Reports an update that a restart, a cancellation or the kill switch interrupted. Never resumes or rolls back: the
/// approval ended with the run, and the guest may have received data since.
/// </summary>
internal sealed class GuestUpdateReconciler(GuestUpdateStore store, GuestUpdateReporter reporter) : IRunReconciler
{
    public bool Handles(string tool) => tool is GuestUpdate.ToolName;

    public async ValueTask<Reconciled> ReconcileAsync(UnfinishedRun run, CancellationToken cancellationToken)
    {
        var updates = await store.ListRunAsync(run.AuditId, cancellationToken);
        var unfinished = updates.Where(u => u.IsUnfinished()).Select(u => u.MarkInterrupted()).ToList();
        if (unfinished is [var first, ..] && unfinished.TrueForAll(u => !u.NeedsAttention()))
        {
            // The run ended between two guests, which must be notified too.
            unfinished[0] = (first with { State = GuestUpdateState.Running }).MarkInterrupted();
        }

        foreach (var update in unfinished)
        {
            await reporter.ReportAsync(update);
        }

        if (unfinished.Count > 0)
        {
            return new(RunState.Failed, string.Join(' ', unfinished.Select(u => u.Describe())));
        }

        return updates.Count > 0 && !updates.Any(u => u.NeedsAttention())
            ? new(RunState.Completed, string.Join(' ', updates.Select(u => u.Describe())))
            : new(RunState.Failed, "The update was not confirmed. See Updates → History.");
    }
}
