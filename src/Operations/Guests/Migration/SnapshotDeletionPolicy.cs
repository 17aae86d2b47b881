using System.Globalization;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Proxmox.Wire;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>A restore point that is deleted before a migration.</summary>
internal sealed record SnapshotDeletion(GuestHandle Handle, ManagedSnapshot Snapshot)
{
    /// <summary>Binds an approval to this snapshot, and not to a later one with its name.</summary>
    public string Binding =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"delete snapshot {Handle.Vmid} {Snapshot.Name} {Snapshot.SnapTime}"
        );

    public string DisplayName => $"{Snapshot.Name} of {Handle.Guest.DisplayName}";
}

/// <summary>
/// Decides which snapshots a migration may delete. Only restore points qualify, except those of running changes and
/// unresolved failures. A plan lists them, and a run deletes only those that its plan lists.
/// </summary>
internal sealed class SnapshotDeletionPolicy
{
    private const int MaxListedNames = 5;

    private readonly ManagedSnapshotService _snapshots;
    private readonly ToolRun? _run;

    private SnapshotDeletionPolicy(ManagedSnapshotService snapshots, ToolRun? run)
    {
        _snapshots = snapshots;
        _run = run;
    }

    public static SnapshotDeletionPolicy ForPlan(ManagedSnapshotService snapshots) => new(snapshots, null);

    public static SnapshotDeletionPolicy ForRun(ManagedSnapshotService snapshots, ToolRun run) => new(snapshots, run);

    /// <summary>Lists the deletions in the plan, and binds the approval to them.</summary>
    public static Plan AddToPlan(Plan plan, IEnumerable<PreparedMigration> migrations)
    {
        var deletions = migrations.SelectMany(m => m.Deletions).DistinctBy(d => d.Binding).ToList();
        var sentence = $"Delete {Plural.Format(deletions.Count, "restore point")} that would block migration.";
        return deletions.Count == 0
            ? plan
            : plan.Append(sentence) with
            {
                Changes = [.. deletions.Select(ToChange), .. plan.Changes],
                WarningDetails = [.. plan.WarningDetails, .. WarnOfLostRollbacks(deletions)],
                Binds = [.. plan.Binds, .. deletions.Select(d => d.Binding)],
            };
    }

    /// <summary>Returns the deletions that remove the obstacle.</summary>
    /// <exception cref="WrongStateException">At least one of the snapshots must not be deleted.</exception>
    public async Task<IReadOnlyList<SnapshotDeletion>> ResolveAsync(
        GuestHandle handle,
        SnapshotObstacle obstacle,
        CancellationToken cancellationToken
    )
    {
        var own = await _snapshots.FindAsync(handle, obstacle.Snapshots, cancellationToken);
        if (own.Count < obstacle.Snapshots.Count)
        {
            // Deleting only the restore points would lose them without making the migration possible.
            throw Refuse(obstacle, obstacle.Advice + DescribeOwners(obstacle, own));
        }

        if (own.FindAll(RestorePointRule.BlocksMigration) is { Count: > 0 } needed)
        {
            throw Refuse(
                obstacle,
                $"Jarvis keeps the {ManagedSnapshotService.Describe(needed)} for a change that is running or has failed. "
                    + "Wait for a running change. After a failure, repair the guest or roll it back, and then delete "
                    + $"{(needed.Count == 1 ? "the snapshot" : "the snapshots")} on its Snapshots tab."
            );
        }

        var deletions = own.ConvertAll(snapshot => new SnapshotDeletion(handle, snapshot));
        return deletions.TrueForAll(d => _run is null || _run.Plan!.Binds.Contains(d.Binding))
            ? deletions
            : throw Refuse(
                obstacle,
                "Jarvis deletes only the snapshots that the approved plan lists. Try again for a new plan."
            );
    }

    private static IEnumerable<PlanWarning> WarnOfLostRollbacks(List<SnapshotDeletion> deletions)
    {
        var needed = deletions.FindAll(deletion => RestorePointRule.IsNeeded(deletion.Snapshot));
        if (needed.Count > 0)
        {
            var names = NameList.Format([.. needed.Select(deletion => deletion.DisplayName)], MaxListedNames);
            yield return $"Deleting {names} removes the rollback of {Plural.Format(needed.Count, "change")} that failed "
                + "or could not be verified. Check first that the apps work.";
        }
    }

    private static WrongStateException Refuse(SnapshotObstacle obstacle, string advice)
    {
        var refusal = obstacle.Refusal with
        {
            Reason = $"{obstacle.Refusal.Reason} {advice}",
            Cause = CauseCode.SnapshotsBlock,
        };
        return refusal.ToException();
    }

    private static Change ToChange(SnapshotDeletion deletion) =>
        new(deletion.DisplayName, $"restore point from {Timestamps.Format(deletion.Snapshot.CreatedAt)}", "deleted");

    private static string DescribeOwners(SnapshotObstacle obstacle, List<ManagedSnapshot> own) =>
        own.Count == 0
            ? ""
            : " Jarvis deletes only its own restore points, and not "
                + $"{SnapshotObstacle.FormatNames([.. obstacle.Snapshots.Where(s => !own.Exists(r => r.Name == s.Name))])}.";
}

/// <summary>The snapshots that block a migration.</summary>
/// <param name="Snapshots">Every snapshot that has to be deleted.</param>
/// <param name="Refusal">Names the guest and the snapshots.</param>
/// <param name="Advice">What a user can do if Jarvis cannot delete them.</param>
internal sealed record SnapshotObstacle(IReadOnlyList<Snapshot> Snapshots, MigrationRefusal Refusal, string Advice)
{
    private const int MaxListedNames = 10;

    /// <summary>The local CD images and host paths that the snapshots refer to.</summary>
    public IReadOnlyList<string> BoundVolumes { get; init; } = [];

    public static string FormatNames(IReadOnlyList<Snapshot> snapshots)
    {
        var names = string.Join(", ", snapshots.Take(MaxListedNames).Select(s => s.Name));
        return snapshots.Count > MaxListedNames ? $"{names} and {snapshots.Count - MaxListedNames} more" : names;
    }
}
