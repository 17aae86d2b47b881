using System.Data.Common;
using Jarvis.Server.Clusters.Actions;

namespace Jarvis.Server.Automation.GuestUpdates;

/// <summary>Returns a guest to its snapshot or backup, if the approval and the guest's state allow it.</summary>
internal sealed class GuestUpdateRollback(GuestUpdateSteps steps, GuestUpdateBackups backups)
{
    /// <summary>Returns the reason why the guest was left as it is, or null after a rollback.</summary>
    public async Task<string?> TryRollBackAsync(
        GuestUpdateJob job,
        GuestHandle handle,
        UpdateVerdict verdict,
        CancellationToken cancellationToken
    )
    {
        if (job.BackedUpConfig is { } config && InPlaceRestore.FindObstacle(handle, config) is { } obstacle)
        {
            return $"Jarvis cannot restore it: {obstacle}.";
        }

        if (job.NoRollbackReason is { } reason)
        {
            return reason;
        }

        if (!verdict.ChecksFail && !job.ActsOnComparison)
        {
            return "This schedule rolls back only after a failed service check.";
        }

        var snapshot = job.Update.Snapshot;
        try
        {
            if (snapshot is null)
            {
                await steps.BeginAsync(job, GuestUpdateStep.Verify, "Testing the backup.", cancellationToken);
                handle = await backups.TestAsync(job, cancellationToken);
            }
            else
            {
                handle = await steps.RequireChangeableAsync(job, cancellationToken);
                await GuestUpdateSteps.CheckRollbackAsync(handle, snapshot, cancellationToken);
            }

            var progress = $"Rolling back to {job.Update.DescribeRestorePoint()}.";
            await steps.BeginAsync(job, GuestUpdateStep.Rollback, progress, cancellationToken);
        }
        catch (Exception e) when (GuestAptRunner.IsCommandError(e) || e is DbException or TaskFailedException)
        {
            return e.Message;
        }

        await (
            snapshot is null
                ? backups.RestoreAsync(job, handle, cancellationToken)
                : steps.RollBackAsync(handle, snapshot, job.Run, cancellationToken)
        );
        return null;
    }
}
