using System.ComponentModel;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>
/// The tool through which restore points expire. It needs no approval of its own, because it deletes only what the
/// approved plan of each change has announced, for any caller.
/// </summary>
internal sealed class RestorePointTools(
    TargetResolver resolver,
    ManagedSnapshotService restorePoints,
    GuestSequence sequence
)
{
    public const string ToolName = "delete_expired_restore_points";

    private const int Hour = 3600;

    [Tool(Tier.Yellow, MinRole = Role.Admin, TimeoutSeconds = Hour)]
    [Description("Deletes a guest's expired restore points. Jarvis runs this by itself every hour.")]
    [Examples(
        "delete the expired restore points of {guest}",
        "purge expired restore points from {guest}",
        "expire the restore points of {guest} that are due",
        "apply the restore point expiry to {guest}"
    )]
    [ReadBack("the guest's snapshots and backups", MayChangeNothing = true)]
    [Phrase("delete the expired restore points of {guest}")]
    [Traits(
        ToolTraits.PublicPlan
            | ToolTraits.OnlySnapshots
            | ToolTraits.NotSchedulable
            | ToolTraits.NotInRunbooks
            | ToolTraits.NotForModels
    )]
    [ReportsTargets]
    public async Task<Planned> DeleteExpiredRestorePointsAsync(
        [Target(Kind.Guest, Effect = Effect.Changes)] GuestRef guest,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var handle = resolver.GetGuest(guest, cluster);
        var (expired, _) = await restorePoints.ReviewAsync(handle, cancellationToken);
        var plan = new Plan
        {
            Summary = $"Delete {Plural.Format(expired.Count, "expired restore point")} of {handle.DisplayName}.",
            Changes = [.. expired.Select(point => new Change(point.Name, "expired", "deleted"))],
        };
        return new(plan, (run, cancellationToken) =>
            sequence.RunAsync(
                run,
                "Deleted the expired restore points of",
                current => DeleteAsync(current, run, cancellationToken),
                cancellationToken
            )
        );
    }

    /// <summary>Lists the restore points again, because an update can change them while the run waits for the guest's lock.</summary>
    private async Task<string?> DeleteAsync(GuestHandle handle, ToolRun run, CancellationToken cancellationToken)
    {
        var deleted = await restorePoints.DeleteExpiredAsync(handle, run, cancellationToken);
        return deleted.Count == 0 ? null : $"Deleted {ManagedSnapshotService.Describe(deleted)}.";
    }
}
