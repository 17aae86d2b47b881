using Jarvis.Integrations.Clusters;
using Jarvis.Maintenance.Updates;
using Jarvis.Operations.Guests;
using Jarvis.Safety;

namespace Jarvis.Maintenance.GuestChanges;

/// <summary>Applies <see cref="RestorePointRule"/> to the snapshot that the gate has taken before a change inside a guest.</summary>
internal sealed class GuestChangeRetention(ManagedSnapshotService restorePoints, GuestSnapshotLock guestLock)
{
    /// <summary>Runs the change, and returns its result with what became of the earlier restore points.</summary>
    public async Task<GuestChange> RunAsync(
        GuestHandle handle,
        ToolRun run,
        Func<Task<GuestChange>> apply,
        CancellationToken cancellationToken
    )
    {
        if (run.Snapshot is not { } snapshot)
        {
            return await apply();
        }

        var (cluster, vmid) = (handle.Cluster, handle.Vmid);
        GuestChange change;
        try
        {
            change = await apply();
        }
        catch (Exception e)
        {
            // A change is refused only before it starts.
            var ending = e is WrongStateException ? ChangeOutcome.Unchanged : ChangeOutcome.Unresolved;
            await restorePoints.SettleAsync(cluster.Key, vmid, snapshot, ending);
            throw;
        }

        var outcome = change.State switch
        {
            GuestChangeState.Verified => ChangeOutcome.Verified,
            GuestChangeState.NotVerified => ChangeOutcome.Unverified,
            GuestChangeState.Unchanged => ChangeOutcome.Unchanged,
            _ => ChangeOutcome.Unresolved,
        };
        var hasReplaced = await restorePoints.SettleAsync(cluster.Key, vmid, snapshot, outcome);
        if (!hasReplaced || outcome is not ChangeOutcome.Verified || guestLock.IsHeld(cluster.Key, vmid))
        {
            return change;
        }

        using var hold = await guestLock.AcquireAsync(cluster.Key, vmid, cancellationToken);
        var replaced = await restorePoints.ReplaceEarlierAsync(cluster, vmid, run, cancellationToken);
        return change with { Message = UpdateText.JoinSentences(change.Message, replaced) };
    }
}
