using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Updates;

/// <summary>What the plan of a guest update says about the automatic rollback, in an immediate or a scheduled run.</summary>
internal static class RollbackPlanText
{
    public static bool CanRollBack(GuestUpdateRequest request, GuestUpdateCandidate candidate) =>
        request.Rollback && candidate.RollbackObstacle is null;

    /// <summary>The warning of a schedule whose update cannot be planned right now.</summary>
    public static PlanWarning Outline =>
        "The schedule gets no automatic rollback, because its update cannot be planned right now.";

    /// <param name="request">The arguments.</param>
    /// <param name="planned">The guests that the plan updates.</param>
    /// <param name="hasUnlisted">Whether a scheduled run can update other guests too.</param>
    public static IEnumerable<PlanWarning> Describe(
        GuestUpdateRequest request,
        List<GuestUpdateCandidate> planned,
        bool hasUnlisted
    )
    {
        if (!request.Rollback)
        {
            yield return PlanWarning.DataLoss(
                "Automatic rollback is off. A manual rollback discards everything written since the snapshot."
            );
            yield break;
        }

        if (request.IsScheduled && hasUnlisted)
        {
            yield return DescribeUnlisted();
        }

        if (!planned.Exists(c => CanRollBack(request, c)))
        {
            yield break;
        }

        yield return DescribeLoss(planned.TrueForAll(c => c.BackupStorage is null) ? "snapshot" : "snapshot or backup");
        yield return PlanWarning.Note(
            "Jarvis stops the guest and rolls it back without asking again if a service, container, port or service "
                + "check that the update touched keeps failing. If an app has opened a port or anyone has used SSH or the console, "
                + "it keeps the snapshot and notifies you instead."
        );
        yield return PlanWarning.Note(
            $"The services have {Plural.Format((int)request.CheckTimeout.TotalSeconds, "second")} to start. "
                + "Allow more time if an app migrates its database, because a longer start counts as a failure."
        );
    }

    public static IEnumerable<PlanWarning> DescribeGuest(GuestUpdateRequest request, GuestUpdateCandidate candidate)
    {
        var isBackup = candidate.BackupStorage is not null;
        if (candidate.RollbackObstacle is { } obstacle && (request.Rollback || isBackup))
        {
            var remedy = isBackup
                ? "the result has the command that restores the backup."
                : "Jarvis keeps the snapshot and notifies you.";
            yield return new(
                $"Jarvis never rolls {candidate.Name} back automatically, because {obstacle}. If the update breaks it, {remedy}"
            )
            {
                Plural =
                    $"No automatic rollback for {{0}}: in each case, {obstacle}. If the update breaks one, {remedy}",
            };
        }
        else if (isBackup)
        {
            yield return PlanWarning.Note(
                $"A rollback of {candidate.Name} first tests the backup in a temporary guest, and restores it only if it boots."
            );
        }
    }

    private static PlanWarning DescribeLoss(string restorePoint) =>
        PlanWarning.DataLoss(
            "If the update breaks the guest, an automatic rollback discards everything written to its disks since the "
                + $"{restorePoint}."
        );

    /// <summary>Without a rollback, a broken guest stays down, so no client may collapse this.</summary>
    private static PlanWarning DescribeUnlisted() =>
        PlanWarning.Downtime(
            "A guest that is skipped now or selected only later is updated without automatic rollback."
        );
}
