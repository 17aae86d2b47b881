using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Backups;

/// <summary>Plans what a storage's retention does after one more backup of a guest.</summary>
internal static class BackupPruning
{
    /// <summary>Refuses a backup that would exceed the retention limit, or adds the backups that pruning deletes to the plan.</summary>
    public static async Task<PruningPlan> AddToPlanAsync(
        Plan plan,
        GuestHandle handle,
        StorageView storage,
        bool prune,
        CancellationToken cancellationToken
    )
    {
        if (prune)
        {
            return await AddDeletionsAsync(plan, handle, storage, cancellationToken);
        }

        var (usage, error) = await OptionalPlanRead.TryAsync(
            token => BackupPreflight.ReadRetentionAsync(handle, storage.Name, token),
            OptionalPlanRead.Timeout,
            handle.Client.TimeoutClock,
            cancellationToken
        );
        if (usage is null)
        {
            var warning = $"Could not check the retention of {storage.Name}: {error}";
            return new(plan with { WarningDetails = [.. plan.WarningDetails, warning] }, []);
        }

        BackupPreflight.RequireRoomInRetention(handle, usage);
        return new(plan, []);
    }

    private static async Task<PruningPlan> AddDeletionsAsync(
        Plan plan,
        GuestHandle handle,
        StorageView storage,
        CancellationToken cancellationToken
    )
    {
        Pruner pruner = new("pruning", storage.Name, null, [handle.Guest]) { RunsNow = true };
        var forecast = await new PruningPredictor(handle.Cluster, handle.Client).PredictAsync(
            pruner,
            cancellationToken
        );
        if (forecast is not { Error: null, Guests: [var guest] })
        {
            throw new WrongStateException(
                $"Cannot check which backups of {handle.DisplayName} pruning deletes: {forecast.Error}"
            )
            {
                Cause = CauseCode.StorageUnavailable,
            };
        }

        if (guest.Pruned.Concat(guest.AtRisk).Any(backup => !BackupOwner.IsVisible(backup, handle.Cluster)))
        {
            throw new WrongStateException(
                $"Cannot prune the backups of {handle.DisplayName}: {storage.Name} also has backups of an earlier guest "
                    + "with this ID. Ask an administrator, or choose another storage.",
                "prune"
            );
        }

        var pruning =
            $"The storage keeps {guest.Retention}, so pruning will then delete "
            + $"{Plural.Format(guest.Pruned.Count, "old backup")}."
            + (guest.AtRisk.Count == 0 ? "" : " First protect the last backup of the earlier guest with this ID.");
        plan = plan.Append(pruning) with
        {
            Changes =
            [
                .. guest.AtRisk.Select(LastBackups.DescribeProtection),
                .. guest.Pruned.Select(PruningText.DescribeDeletion),
            ],
            Touches =
            [
                .. plan.Touches,
                .. guest.Pruned.Select(b => new PlannedTarget(
                    new(Kind.Volume, b.VolId, handle.Cluster.Key, storage.Node),
                    Effect.Removes
                )),
            ],
            WarningDetails = [.. plan.WarningDetails, .. ListWarnings(forecast, handle.Cluster)],
        };
        return new(plan, guest.AtRisk);
    }

    private static IEnumerable<PlanWarning> ListWarnings(PruningForecast forecast, LiveCluster cluster)
    {
        // A user with a scope may not list the jobs.
        var shown = cluster.CanSeeAll()
            ? forecast.Conflicts
            : [.. forecast.Conflicts.Select(c => c with { Other = c.Other with { Name = "a backup job" } })];
        // Without a loss now, the conflict matters once the backup is repeated, as by a schedule.
        var severity = shown.Any(c => c.DeletedCount > 0) ? WarningSeverity.DataLoss : WarningSeverity.Warning;
        return
        [
            .. PruningText
                .DescribeConflicts(forecast with { Conflicts = shown })
                .Select(t => new PlanWarning(t, severity)),
            .. forecast.Pruned.Any()
                ? [PlanWarning.DataLoss("Pruned backups cannot be recovered.")]
                : (PlanWarning[])[],
            .. PruningText.DescribeUnreadJobs(forecast),
        ];
    }
}
