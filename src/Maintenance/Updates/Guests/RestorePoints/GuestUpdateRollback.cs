using System.Data.Common;
using Jarvis.Integrations.Clusters;

namespace Jarvis.Maintenance.Updates;

/// <summary>Returns a guest to its snapshot or backup, if the approval and the guest's state allow it.</summary>
internal sealed class GuestUpdateRollback(GuestUpdateSteps steps, GuestUpdateBackups backups, RollbackRisks risks)
{
    /// <summary>Runs the restore test that must precede a rollback to a backup.</summary>
    /// <returns>The reason why the guest must be left as it is, or null if the test has passed.</returns>
    public async Task<string?> TestBackupAsync(
        GuestUpdateJob job,
        GuestHandle handle,
        UpdateVerdict verdict,
        CancellationToken cancellationToken
    )
    {
        if (FindObstacle(job, handle, verdict) is { } obstacle)
        {
            return obstacle;
        }

        try
        {
            await steps.BeginAsync(job, GuestUpdateStep.Verify, "Testing the backup.", cancellationToken);
            await backups.TestAsync(job, cancellationToken);
            return null;
        }
        catch (Exception e) when (IsRefusal(e))
        {
            return e.Message;
        }
    }

    /// <summary>Returns the reason why the guest was left as it is, or null after a rollback.</summary>
    public async Task<string?> TryRollBackAsync(
        GuestUpdateJob job,
        GuestHandle handle,
        UpdateVerdict verdict,
        CancellationToken cancellationToken
    )
    {
        if (FindObstacle(job, handle, verdict) is { } obstacle)
        {
            return obstacle;
        }

        var snapshot = job.Update.Snapshot;
        try
        {
            if (snapshot is null)
            {
                handle = await backups.RequireRestorableAsync(job, cancellationToken);
            }
            else
            {
                handle = await steps.RequireChangeableAsync(job, cancellationToken);
                await GuestUpdateSteps.CheckRollbackAsync(handle, snapshot, cancellationToken);
            }

            if (
                await risks.FindWritesAsync(handle, job.EarlierReport, job.RestorePointAt, cancellationToken) is
                { } risk
            )
            {
                return $"Jarvis does not roll it back by itself, because {risk}.";
            }

            var progress = $"Rolling back to {job.Update.DescribeRestorePoint()}.";
            await steps.BeginAsync(job, GuestUpdateStep.Rollback, progress, cancellationToken);
        }
        catch (Exception e) when (IsRefusal(e))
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

    private static string? FindObstacle(GuestUpdateJob job, GuestHandle handle, UpdateVerdict verdict)
    {
        if (job.BackedUpConfig is { } config && InPlaceRestore.FindObstacle(handle, config) is { } obstacle)
        {
            return $"Jarvis cannot restore it: {obstacle}.";
        }

        if ((job.RollbackRisk ?? verdict.Comparison.WriteRisk) is { } risk)
        {
            return $"Jarvis never rolls it back by itself, because {risk}.";
        }

        if (job.NoRollbackReason is { } reason)
        {
            return reason;
        }

        return verdict.PointsToUpdate
            ? null
            : "The update did not change the failing service or container, or a user may have stopped it.";
    }

    private static bool IsRefusal(Exception error) =>
        GuestAptRunner.IsCommandError(error) || error is DbException or TaskFailedException;
}
