using System.Data.Common;
using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>The restore points of a guest that are due for deletion, and those of which only the record is left.</summary>
internal sealed record RestorePointReview(List<ManagedSnapshot> Expired, List<ManagedSnapshot> Gone);

/// <summary>Applies <see cref="RestorePointRule"/> to the restore points that Jarvis has recorded, and deletes them.</summary>
internal sealed class ManagedSnapshotService(
    ManagedSnapshotStore records,
    TargetResolver resolver,
    ProxmoxTaskRunner taskRunner,
    TimeProvider time
)
{
    private const int MaxListedNames = 5;

    /// <summary>Returns the records of those snapshots that are restore points. A name alone does not identify one.</summary>
    public async Task<List<ManagedSnapshot>> FindAsync(
        GuestHandle handle,
        IEnumerable<Proxmox.Wire.Snapshot> snapshots,
        CancellationToken cancellationToken
    )
    {
        try
        {
            var recorded = await records.ListRestorePointsAsync(handle.Cluster.Key, handle.Vmid, cancellationToken);
            return
            [
                .. snapshots
                    .Select(s => recorded.Find(r => r.Name == s.Name && r.SnapTime == s.SnapTime))
                    .OfType<ManagedSnapshot>(),
            ];
        }
        catch (DbException)
        {
            // Without the records, every snapshot counts as a user's.
            return [];
        }
    }

    /// <summary>Records how a change has ended, which sets the expiry of its restore point and of the earlier ones.</summary>
    /// <returns>Whether one of them has expired.</returns>
    public async Task<bool> SettleAsync(string cluster, int vmid, string name, ChangeOutcome outcome)
    {
        try
        {
            var points = await records.ListRestorePointsAsync(cluster, vmid, CancellationToken.None);
            var index = points.FindLastIndex(point => point.Name == name);
            if (index < 0)
            {
                return false;
            }

            var now = time.GetUtcNow();
            points[index].Outcome = outcome;
            points[index].ExpiresAt = now + RestorePointRule.GetRetention(outcome);
            RestorePointRule.Supersede(points[..index], outcome, now);
            await records.SaveRetentionAsync(points[..(index + 1)]);
            return points.Exists(point => point.HasExpired(now));
        }
        catch (DbException)
        {
            // The restore point stays unresolved, and is therefore kept.
            return false;
        }
    }

    /// <summary>
    /// Deletes the restore points that a change has replaced, and returns a sentence for its result. Throws only if the run
    /// is cancelled, because an error here must not hide that result. The expiry repeats a deletion that has failed.
    /// </summary>
    public async Task<string?> ReplaceEarlierAsync(
        LiveCluster cluster,
        int vmid,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        try
        {
            await run.RequireAllowedAsync(
                [new(cluster.Key, Kind.Guest, PlanText.FormatNumber(vmid))],
                cancellationToken
            );
            var guest = cluster.Current.Guest(vmid) ?? throw new WrongStateException("The guest no longer exists.");
            var deleted = await DeleteExpiredAsync(resolver.CreateHandle(cluster, guest), run, cancellationToken);
            return deleted.Count == 0 ? null : $"Deleted the earlier {Describe(deleted)}.";
        }
        catch (Exception e)
        {
            cancellationToken.ThrowIfCancellationRequested();
            return $"Could not delete the earlier restore points. {e.Message}";
        }
    }

    /// <summary>Names the restore points that a verified change of the guest would delete, for a plan.</summary>
    public async Task<IReadOnlyList<PlanWarning>> WarnOfReplacementAsync(
        GuestHandle handle,
        CancellationToken cancellationToken
    )
    {
        var now = time.GetUtcNow();
        var earlier = await records.ListRestorePointsAsync(handle.Cluster.Key, handle.Vmid, cancellationToken);
        RestorePointRule.Supersede(earlier, ChangeOutcome.Verified, now);
        var replaced = earlier.FindAll(point => point.HasExpired(now));
        return replaced.Count == 0
            ? []
            :
            [
                PlanWarning.Note(
                    $"A verified change deletes the earlier {Describe(replaced)} of {handle.Guest.DisplayName}."
                ),
            ];
    }

    /// <summary>Finds the guest's restore points that are due for deletion or gone. A guest's last backup is never due.</summary>
    public async Task<RestorePointReview> ReviewAsync(GuestHandle handle, CancellationToken cancellationToken)
    {
        if (handle.Cluster.Ledger.IsChangingHands(handle.Vmid))
        {
            // It is not known yet which guest the records are of.
            return new([], []);
        }

        var points = await records.ListRestorePointsAsync(handle.Cluster.Key, handle.Vmid, cancellationToken);
        var snapshots = points.Exists(point => !point.IsBackup)
            ? await handle.Client.GetSnapshotsAsync(handle.Guest.Node, handle.Type, handle.Vmid, cancellationToken)
            : [];
        List<ManagedSnapshot> expired = [];
        List<ManagedSnapshot> gone = [];
        foreach (var point in points)
        {
            var exists = point.IsBackup
                ? await HasBackupAsync(handle, point.Name, cancellationToken)
                : snapshots.Any(s => s.Name == point.Name && s.SnapTime == point.SnapTime);
            if (exists is false)
            {
                gone.Add(point);
            }
            else if (
                exists is true
                && point.HasExpired(time.GetUtcNow())
                && !(point.IsBackup && await RestorePointBackups.IsLastAsync(handle, point.Name, cancellationToken))
            )
            {
                expired.Add(point);
            }
        }

        return new(expired, gone);
    }

    /// <summary>Deletes the records of the restore points that are gone, and returns those that are due for deletion.</summary>
    public async Task<List<ManagedSnapshot>> ReconcileAsync(GuestHandle handle, CancellationToken cancellationToken)
    {
        var review = await ReviewAsync(handle, cancellationToken);
        foreach (var point in review.Gone)
        {
            await records.DeleteAsync(point.Id, cancellationToken);
        }

        return review.Expired;
    }

    /// <summary>Returns the restore points that it has deleted.</summary>
    public async Task<List<ManagedSnapshot>> DeleteExpiredAsync(
        GuestHandle handle,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        List<ManagedSnapshot> deleted = [];
        foreach (var point in await ReconcileAsync(handle, cancellationToken))
        {
            if (!point.IsBackup)
            {
                await DeleteAsync(handle, point, run, cancellationToken);
                deleted.Add(point);
            }
            else if (
                // An earlier deletion can have made it the last one.
                !await RestorePointBackups.IsLastAsync(handle, point.Name, cancellationToken)
                && await RestorePointBackups.FindAsync(handle, point.Name, cancellationToken) is { } backup
            )
            {
                await RestorePointBackups.DeleteAsync(handle, backup, taskRunner, run, cancellationToken);
                await records.TryDeleteAsync(point.Cluster, point.Vmid, point.Name);
                deleted.Add(point);
            }
        }

        return deleted;
    }

    /// <exception cref="TaskFailedException">Proxmox could not delete the snapshot.</exception>
    public async Task DeleteAsync(
        GuestHandle handle,
        ManagedSnapshot snapshot,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        await taskRunner.RunAsync(
            handle,
            $"Deleting snapshot {snapshot.Name} of {handle.DisplayName}",
            token =>
                handle.Client.DeleteSnapshotAsync(handle.Guest.Node, handle.Type, handle.Vmid, snapshot.Name, token),
            run,
            cancellationToken
        );
        await run.RequireSnapshotAsync(handle, snapshot.Name, exists: false);
        await records.TryDeleteAsync(snapshot.Cluster, snapshot.Vmid, snapshot.Name);
    }

    /// <summary>Returns "snapshot a" or "restore points a and b".</summary>
    public static string Describe(List<ManagedSnapshot> points) =>
        points is [var only]
            ? only.Describe()
            : $"restore points {NameList.Format([.. points.Select(point => point.Name)], MaxListedNames)}";

    /// <summary>Returns null if the backup's storage is unavailable.</summary>
    private static async Task<bool?> HasBackupAsync(
        GuestHandle handle,
        string volume,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return await RestorePointBackups.FindAsync(handle, volume, cancellationToken) is not null;
        }
        catch (WrongStateException)
        {
            return null;
        }
    }
}
