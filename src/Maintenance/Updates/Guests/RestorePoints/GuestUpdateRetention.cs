using Jarvis.Operations.Guests;

namespace Jarvis.Maintenance.Updates;

/// <summary>Applies <see cref="RestorePointRule"/> at the end of a guest's update.</summary>
internal sealed class GuestUpdateRetention(ManagedSnapshotService restorePoints, GuestUpdateStore store)
{
    /// <summary>Returns the result with what became of the restore points. Throws only if the run is cancelled.</summary>
    public async Task<GuestUpdate> FinishAsync(
        GuestUpdateJob job,
        GuestUpdate result,
        CancellationToken cancellationToken
    )
    {
        if ((job.Update.Snapshot ?? job.Update.Backup) is not { } name)
        {
            return result;
        }

        var outcome = GetOutcome(result, job.RebootPending);
        var hasReplaced = await restorePoints.SettleAsync(job.Cluster.Key, result.Vmid, name, outcome);
        string? replaced = null;
        if (hasReplaced && outcome is ChangeOutcome.Verified)
        {
            const string Progress = "Deleting the earlier restore points.";
            await store.SaveAsync(job.Update with { Step = GuestUpdateStep.DeleteSnapshot, Message = Progress });
            job.LongRun.BeginStage(Progress);
            replaced = await restorePoints.ReplaceEarlierAsync(job.Cluster, result.Vmid, job.Run, cancellationToken);
        }

        // The messages of the other results already name the restore point.
        if (result.State is not (GuestUpdateState.Updated or GuestUpdateState.NotVerified))
        {
            return result;
        }

        var duration = RestorePointRule.GetRetention(outcome) is { } retention
            ? $" for {RestorePointRule.FormatDays(retention)}"
            : "";
        var kept = $"The {result.DescribeRestorePoint()} is kept{duration}.";
        return result with { Message = UpdateText.JoinSentences(result.Message, replaced, kept) };
    }

    internal static ChangeOutcome GetOutcome(GuestUpdate result, bool isRebootPending) =>
        result.State switch
        {
            _ when result.HasStoppedItems => ChangeOutcome.Unresolved,
            GuestUpdateState.Updated when result.Gap is null && !isRebootPending => ChangeOutcome.Verified,
            GuestUpdateState.Updated or GuestUpdateState.NotVerified => ChangeOutcome.Unverified,
            GuestUpdateState.Blocked or GuestUpdateState.Skipped => ChangeOutcome.Unchanged,
            GuestUpdateState.RolledBack when result.HasRecovered => ChangeOutcome.Unchanged,
            _ => ChangeOutcome.Unresolved,
        };
}
