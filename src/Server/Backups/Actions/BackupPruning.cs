using Jarvis.Safety;
using Jarvis.Server.Clusters.Actions;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Platform.Formatting;

namespace Jarvis.Server.Backups.Actions;

/// <summary>Plans what a storage's retention does after one more backup of a guest.</summary>
internal static class BackupPruning
{
    private const string Protected = "protected";

    /// <summary>Refuses a backup that would exceed the retention limit, or adds the backups that pruning deletes to the plan.</summary>
    public static async Task<Plan> AddToPlanAsync(
        Plan plan,
        GuestHandle handle,
        StorageView storage,
        bool prune,
        CancellationToken cancellationToken
    )
    {
        Task<RetentionUsage> ReadAsync(CancellationToken token) =>
            BackupPreflight.ReadRetentionAsync(handle, storage.Name, token);

        // Pruning has to name what it deletes, so there the listing is required.
        var (usage, error) = prune
            ? new(value: await ReadAsync(cancellationToken))
            : await OptionalPlanRead.TryAsync(
                ReadAsync,
                OptionalPlanRead.Timeout,
                handle.Client.TimeoutClock,
                cancellationToken
            );
        if (usage is null)
        {
            return plan with
            {
                WarningDetails = [.. plan.WarningDetails, $"Could not check the retention of {storage.Name}: {error}"],
            };
        }

        if (!prune)
        {
            BackupPreflight.RequireRoomInRetention(handle, usage);
            return plan;
        }

        var pruned = usage.Retention.SelectPruned(
            usage.Backups.Except(usage.AtRisk),
            await handle.Client.GetNodeTimeAsync(handle.Guest.Node, cancellationToken)
        );
        if (pruned.Concat(usage.AtRisk).Any(backup => !BackupOwner.IsVisible(backup, handle.Cluster)))
        {
            throw new WrongStateException(
                $"Cannot prune the backups of {handle.DisplayName}: {storage.Name} also has backups of an earlier guest "
                    + "with this ID. Ask an administrator, or choose another storage.",
                "prune"
            );
        }

        return plan with
        {
            Summary =
                $"{plan.Summary} The storage keeps {usage.Retention}, so pruning will then delete "
                + $"{Plural.Format(pruned.Count, "old backup")}."
                + (usage.AtRisk.Count == 0 ? "" : " First protect the last backup of the earlier guest with this ID."),
            Changes =
            [
                .. usage.AtRisk.Select(b => new Change(b.VolId, "not protected", Protected)),
                .. pruned.Select(b => new Change(b.VolId, Sizes.FormatGib(b.Size), null)),
            ],
            Touches =
            [
                .. plan.Touches,
                .. pruned.Select(b => new PlannedTarget(
                    new(Kind.Volume, b.VolId, handle.Cluster.Key, storage.Node),
                    Effect.Removes
                )),
            ],
            WarningDetails =
                pruned.Count == 0
                    ? plan.WarningDetails
                    : [.. plan.WarningDetails, PlanWarning.DataLoss("Pruned backups cannot be recovered.")],
        };
    }

    /// <summary>Protects the backups of earlier guests that the plan lists. A failure stops the backup.</summary>
    public static async Task ProtectAsync(
        Plan? plan,
        GuestHandle handle,
        string storage,
        CancellationToken cancellationToken
    )
    {
        foreach (var change in plan?.Changes.Where(change => change.After is Protected) ?? [])
        {
            await handle.Client.SetBackupProtectionAsync(
                handle.Guest.Node,
                storage,
                change.What,
                true,
                cancellationToken
            );
        }
    }
}
