using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Core;

namespace Jarvis.Maintenance.Updates;

/// <summary>The state and the message for each way in which a guest's update can end.</summary>
internal static class GuestUpdateResults
{
    public static GuestUpdate UpToDate(GuestUpdateJob job)
    {
        var kind = job.Request is { Options.SecurityOnly: true, IncludesApps: false } ? "security updates" : "updates";
        return Finish(job, GuestUpdateState.UpToDate, [$"No {kind} to install.", .. job.Omissions]);
    }

    /// <summary>The result of an update after which nothing is known to be broken.</summary>
    public static GuestUpdate Kept(GuestUpdateJob job, UpdateVerdict verdict, string? error)
    {
        if (error is not null)
        {
            return Finish(
                job,
                GuestUpdateState.Failed,
                "The update did not finish.",
                DescribeKept(job),
                verdict.Describe(),
                error
            );
        }

        if (job.Changes.Count == 0)
        {
            return Finish(job, GuestUpdateState.Skipped, ["Skipped.", .. job.Omissions]);
        }

        var changes = UpdateText.JoinPhrases(job.Changes);
        var done = DisplayFormat.Capitalize(changes);
        string[] details = [verdict.Describe(), .. job.Notes, .. job.Omissions];
        var gap = verdict.Comparison.Gap;
        return verdict.Status switch
        {
            ServiceCheckStatus.Passing => Finish(
                job,
                GuestUpdateState.Updated,
                [gap is null ? $"{done}." : $"{done}, but {gap}.", .. details]
            ) with
            {
                Gap = gap,
            },
            null => Finish(
                job,
                GuestUpdateState.NotVerified,
                [$"{done}, but not verified{(gap is null ? "" : $": {gap}")}.", .. details]
            ) with
            {
                Gap = gap,
                HasStoppedItems = verdict.Comparison.HasStoppedItems,
            },
            _ => Finish(
                job,
                GuestUpdateState.Unknown,
                $"{done}, but not verified: there was no clear result.",
                DescribeKept(job),
                verdict.Describe()
            ),
        };
    }

    public static GuestUpdate NotRolledBack(GuestUpdateJob job, GuestHandle handle, string cause, string obstacle) =>
        Finish(
            job,
            GuestUpdateState.Failed,
            [
                "Something no longer works after the update.",
                // A notification is shortened, and must still have the command that restores a backup.
                .. job.BackedUpConfig is { } config
                    ?
                    [
                        DescribeKept(job),
                        obstacle,
                        InPlaceRestore.DescribeCommand(handle, config, job.Update.Backup!),
                        cause,
                    ]
                    : (string[])
                        [
                            cause,
                            DescribeKept(job),
                            obstacle,
                            "Repair the guest, or roll it back under Updates → History.",
                        ],
            ]
        );

    public static GuestUpdate RolledBack(GuestUpdateJob job, string cause, UpdateVerdict recovery) =>
        Finish(
            job,
            GuestUpdateState.RolledBack,
            $"Rolled back to {job.Update.DescribeRestorePoint()}; data written since was discarded.",
            $"After the update: {cause}",
            $"After the rollback: {recovery.Describe("The service checks pass again.")}",
            recovery.Status is ServiceCheckStatus.Passing ? null : "Check the guest."
        ) with
        {
            HasRecovered = recovery.Status is ServiceCheckStatus.Passing,
        };

    public static GuestUpdate FromError(GuestUpdateJob job, Exception error)
    {
        var update = job.Update;
        return update.Step switch
        {
            null or GuestUpdateStep.Check or GuestUpdateStep.Snapshot => (update with { Snapshot = null }).Finish(
                GuestUpdateState.Blocked,
                $"Not updated. {error.Message}"
            ),
            _ when error is GuestGoneException => (update with { Snapshot = null }).Finish(
                GuestUpdateState.Failed,
                $"{error.Message} The update has ended."
            ),
            GuestUpdateStep.Upgrade when error is ShellFailedException && job.Changes.Count == 0 => update.Finish(
                GuestUpdateState.Blocked,
                $"Not updated. {error.Message}"
            ),
            GuestUpdateStep.Rollback => update.Finish(
                error is TaskFailedException ? GuestUpdateState.Failed : GuestUpdateState.Unknown,
                $"Something no longer worked after the update, and the rollback to {update.DescribeRestorePoint()} "
                    + $"did not finish. Check the guest. {error.Message}"
            ),
            _ => update.Finish(GuestUpdateState.Unknown, $"Not verified. {DescribeKept(job)} {error.Message}"),
        };
    }

    private static string DescribeKept(GuestUpdateJob job) =>
        $"Jarvis did not roll back to {job.Update.DescribeRestorePoint()}.";

    private static GuestUpdate Finish(
        GuestUpdateJob job,
        GuestUpdateState state,
        params IEnumerable<string?> sentences
    ) => job.Update.Finish(state, UpdateText.JoinSentences(sentences));
}
