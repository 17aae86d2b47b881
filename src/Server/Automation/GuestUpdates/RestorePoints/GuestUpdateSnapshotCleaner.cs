using Jarvis.Safety;
using Jarvis.Server.Operations.Snapshots;

namespace Jarvis.Server.Automation.GuestUpdates.RestorePoints;

/// <summary>Deletes the snapshots and the backup that an update makes obsolete, as far as that was approved.</summary>
internal sealed class GuestUpdateSnapshotCleaner(
    GuestUpdateSteps steps,
    ManagedSnapshotService snapshots,
    GuestUpdateBackups backups,
    GuestUpdateStore store
)
{
    /// <summary>Returns the result with what became of its snapshot. Throws only if the run is cancelled.</summary>
    public async Task<GuestUpdate> FinishAsync(
        GuestUpdateJob job,
        GuestUpdate result,
        CancellationToken cancellationToken
    )
    {
        // A guest that may be broken keeps every snapshot, and its message already names the last one.
        if (
            (result.Snapshot ?? result.Backup) is null
            || result.State
                is not (
                    GuestUpdateState.Updated
                    or GuestUpdateState.NotVerified
                    or GuestUpdateState.Blocked
                    or GuestUpdateState.Skipped
                    or GuestUpdateState.RolledBack
                )
        )
        {
            return result;
        }

        var name = result.DescribeRestorePoint();
        var isVerified = result is { State: GuestUpdateState.Updated, Gap: null } && !job.RebootPending;
        if (job.Request.ReplaceSnapshots && result.Snapshot is { } snapshot)
        {
            var replaced = await snapshots.ReplaceEarlierAsync(
                token => steps.RequireChangeableAsync(job, token),
                new(job.Cluster.Key, result.Vmid, snapshot, isVerified),
                job.Run,
                cancellationToken
            );
            result = result with { Message = UpdateText.JoinSentences(result.Message, replaced) };
        }

        if (result.State is GuestUpdateState.RolledBack)
        {
            return result;
        }

        if (!isVerified || !job.Request.DeleteSnapshot || job.IsResultAdvisory)
        {
            return result with { Message = $"{result.Message} The {name} is kept." };
        }

        try
        {
            await DeleteAsync(job, cancellationToken);
            return result with { Snapshot = null, Backup = null, Message = $"{result.Message} Deleted {name}." };
        }
        catch (Exception e)
        {
            // The update itself has succeeded, which an error here must not hide.
            cancellationToken.ThrowIfCancellationRequested();
            return result with { Message = $"{result.Message} Could not delete {name}. {e.Message}" };
        }
    }

    private async Task DeleteAsync(GuestUpdateJob job, CancellationToken cancellationToken)
    {
        var progress = $"Deleting {job.Update.DescribeRestorePoint()}.";
        await store.SaveAsync(job.Update with { Step = GuestUpdateStep.DeleteSnapshot, Message = progress });
        job.LongRun.BeginStage(progress);
        var handle = await steps.RequireChangeableAsync(job, cancellationToken);
        if (job.Update.Snapshot is not { } name)
        {
            await backups.DeleteAsync(job, handle, cancellationToken);
            return;
        }

        var all = await handle.Client.GetSnapshotsAsync(handle.Guest.Node, handle.Type, handle.Vmid, cancellationToken);
        var own = await snapshots.FindAsync(handle, all, cancellationToken);
        var snapshot = own.Find(s => s.Name == name)
            ?? throw new WrongStateException("It no longer exists, or Jarvis has no record of creating it.");
        await snapshots.DeleteAsync(handle, snapshot, job.Run, cancellationToken);
    }
}
