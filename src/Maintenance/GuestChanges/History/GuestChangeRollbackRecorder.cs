using System.Data.Common;
using Jarvis.Operations.Guests;

namespace Jarvis.Maintenance.GuestChanges;

/// <summary>Marks the changes that a snapshot lacks as rolled back, and those that it contains as applied again.</summary>
internal sealed class GuestChangeRollbackRecorder(GuestChangeStore store, TimeProvider time) : IRollbackRecorder
{
    public async Task RecordRollbackAsync(GuestRollback rollback)
    {
        try
        {
            var changes = await store.ListStoredAsync(rollback.Cluster, rollback.Vmid, CancellationToken.None);
            foreach (var change in changes.Where(HasChangedGuest))
            {
                var updated = Apply(change, changes, rollback);
                if (updated != change)
                {
                    await store.UpdateAsync(updated);
                }
            }
        }
        catch (DbException)
        {
            // The rollback has succeeded, and the plan of an undo compares the guest's files.
        }
    }

    private static bool HasChangedGuest(GuestChange change) =>
        change.State is not (GuestChangeState.Running or GuestChangeState.Unchanged);

    /// <summary>A snapshot also lacks a change that had been rolled back before the snapshot was taken.</summary>
    private static bool IsReverted(GuestChange change, GuestRollback rollback) =>
        change.Snapshot == rollback.Snapshot
        || rollback.Reverts(change.StartedAt)
        || (change.RolledBackAt is { } rolledBackAt && !rollback.Reverts(rolledBackAt));

    private GuestChange Apply(GuestChange change, List<GuestChange> changes, GuestRollback rollback)
    {
        if (IsReverted(change, rollback))
        {
            return change with { RolledBackAt = change.RolledBackAt ?? time.GetUtcNow() };
        }

        var applied = change with { RolledBackAt = null };
        var isUndoReverted = changes.Exists(undo => undo.Id == change.UndoneBy && IsReverted(undo, rollback));
        return isUndoReverted ? applied with { UndoneBy = null, CanUndo = true } : applied;
    }
}
