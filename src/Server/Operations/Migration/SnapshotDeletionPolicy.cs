using System.Globalization;
using Jarvis.Proxmox.Wire;
using Jarvis.Safety;
using Jarvis.Server.Clusters.Actions;
using Jarvis.Server.Operations.Snapshots;
using Jarvis.Server.Platform.Formatting;

namespace Jarvis.Server.Operations.Migration;

/// <summary>A snapshot of Jarvis that is deleted before a migration.</summary>
internal sealed record SnapshotDeletion(GuestHandle Handle, ManagedSnapshotEntity Snapshot)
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
/// Decides which snapshots a migration may delete. Only snapshots that Jarvis recorded qualify: a plan lists them if
/// the request allows it, and a run deletes only those that its plan lists.
/// </summary>
internal sealed class SnapshotDeletionPolicy
{
    public const string ArgumentDescription = "delete Jarvis's own snapshots that block a migration";

    private readonly ManagedSnapshotService _snapshots;
    private readonly bool _isRequested;
    private readonly ToolRun? _run;

    private SnapshotDeletionPolicy(ManagedSnapshotService snapshots, bool isRequested, ToolRun? run)
    {
        _snapshots = snapshots;
        _isRequested = isRequested;
        _run = run;
    }

    public static SnapshotDeletionPolicy ForPlan(ManagedSnapshotService snapshots, bool deleteSnapshots) =>
        new(snapshots, deleteSnapshots, null);

    public static SnapshotDeletionPolicy ForRun(ManagedSnapshotService snapshots, ToolRun run, bool deleteSnapshots) =>
        new(snapshots, deleteSnapshots, run);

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
            // Deleting only Jarvis's snapshots would lose them without making the migration possible.
            throw new WrongStateException($"{obstacle.Cause} {obstacle.Advice}{DescribeOwners(obstacle, own)}");
        }

        if (_snapshots.IsReserved(handle))
        {
            throw new WrongStateException(
                $"{obstacle.Cause} A running update may need to roll the guest back. Try again when it has finished."
            );
        }

        var deletions = own.ConvertAll(snapshot => new SnapshotDeletion(handle, snapshot));
        if (_isRequested && deletions.TrueForAll(d => _run is null || _run.Plan!.Binds.Contains(d.Binding)))
        {
            return deletions;
        }

        var pronoun = own.Count == 1 ? "it" : "them";
        throw new WrongStateException(
            _isRequested
                ? $"{obstacle.Cause} Jarvis deletes only the snapshots that the approved plan lists. Try again for a new plan."
                : $"{obstacle.Cause} Jarvis created {pronoun}. Turn on “Delete snapshots” to delete {pronoun} first."
        )
        {
            Cause = _isRequested ? null : CauseCode.SnapshotsBlock,
        };
    }

    /// <summary>Lists the deletions in the plan, and binds the approval to them.</summary>
    public Plan AddToPlan(Plan plan, IEnumerable<PreparedMigration> migrations)
    {
        if (!_isRequested)
        {
            return plan;
        }

        var deletions = migrations.SelectMany(m => m.Deletions).ToList();
        return plan with
        {
            Summary =
                deletions.Count == 0
                    ? plan.Summary
                    : $"{plan.Summary} Delete {Plural.Format(deletions.Count, "snapshot")} that would block migration.",
            Changes = [.. deletions.Select(ToChange), .. plan.Changes],
            // Also without deletions, because each run of a schedule deletes the snapshots that block it at that time.
            WarningDetails =
            [
                PlanWarning.DataLoss(
                    "Safety snapshots and scheduled snapshots that Jarvis created are deleted if they block a migration, "
                        + "and cannot be recovered. Other snapshots are never deleted."
                ),
                .. plan.WarningDetails,
            ],
            Binds = [.. plan.Binds, .. deletions.Select(d => d.Binding)],
        };
    }

    private static Change ToChange(SnapshotDeletion deletion)
    {
        var kind = deletion.Snapshot.ScheduleId is null ? "safety snapshot" : "scheduled snapshot";
        return new(deletion.DisplayName, $"{kind} from {Timestamps.Format(deletion.Snapshot.CreatedAt)}", "deleted");
    }

    private static string DescribeOwners(SnapshotObstacle obstacle, List<ManagedSnapshotEntity> own) =>
        own.Count == 0
            ? ""
            : " Jarvis can delete only the snapshots that it created, and did not create "
                + $"{SnapshotObstacle.FormatNames([.. obstacle.Snapshots.Where(s => !own.Exists(r => r.Name == s.Name))])}.";
}

/// <summary>The snapshots that block a migration.</summary>
/// <param name="Snapshots">Every snapshot that has to be deleted.</param>
/// <param name="Cause">A sentence that names the guest and the snapshots.</param>
/// <param name="Advice">What a user can do if Jarvis cannot delete them.</param>
internal sealed record SnapshotObstacle(IReadOnlyList<Snapshot> Snapshots, string Cause, string Advice)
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
