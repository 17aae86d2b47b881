using System.Data.Common;
using Jarvis.Safety;
using Jarvis.Server.Clusters.Actions;
using Jarvis.Server.Platform.Formatting;

namespace Jarvis.Server.Operations.Snapshots;

/// <summary>The safety snapshot of an update that has ended, and whether that update was verified.</summary>
internal sealed record UpdateSnapshot(string Cluster, int Vmid, string Name, bool IsVerified);

/// <summary>Finds, reserves and deletes the snapshots that Jarvis created before an update or on a schedule.</summary>
internal sealed class ManagedSnapshotService(
    ManagedSnapshotStore records,
    ISnapshotExpirySource expiry,
    IUndoSnapshotSource updates,
    ProxmoxTaskRunner taskRunner
)
{
    public const string ReplaceDescription = "delete the guest's earlier safety snapshots after a verified update";

    /// <summary>How many snapshots of a guest a recurring schedule keeps, and an update that is not verified.</summary>
    [Limit("Snapshots per guest that a schedule keeps by default, and safety snapshots of unverified updates")]
    public const int DefaultKeep = 7;

    private const int MaxListedNames = 5;

    private readonly List<(string Cluster, int Vmid)> _reserved = [];
    private readonly Lock _lock = new();

    /// <summary>Keeps migrations from deleting the guest's snapshots while an update may need to roll back.</summary>
    public IDisposable Reserve(string cluster, int vmid)
    {
        lock (_lock)
        {
            _reserved.Add((cluster, vmid));
        }

        return new Reservation(this, cluster, vmid);
    }

    public bool IsReserved(GuestHandle handle)
    {
        lock (_lock)
        {
            return _reserved.Contains((handle.Cluster.Key, handle.Vmid));
        }
    }

    /// <summary>Returns the records of those snapshots that Jarvis created. A name alone does not identify one.</summary>
    public async Task<List<ManagedSnapshotEntity>> FindAsync(
        GuestHandle handle,
        IEnumerable<Proxmox.Wire.Snapshot> snapshots,
        CancellationToken cancellationToken
    )
    {
        try
        {
            var recorded = await records.ListForGuestAsync(handle.Cluster.Key, handle.Vmid, cancellationToken);
            return
            [
                .. snapshots
                    .Select(s => recorded.Find(r => r.Name == s.Name && r.SnapTime == s.SnapTime))
                    .OfType<ManagedSnapshotEntity>(),
            ];
        }
        catch (DbException)
        {
            // Without the records, every snapshot counts as a user's.
            return [];
        }
    }

    /// <exception cref="TaskFailedException">Proxmox could not delete the snapshot.</exception>
    public async Task DeleteAsync(
        GuestHandle handle,
        ManagedSnapshotEntity snapshot,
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
        try
        {
            await records.DeleteAsync(snapshot.Id, cancellationToken);
        }
        catch (DbException)
        {
            // A record without its snapshot matches nothing, and the next cleanup removes it.
        }
    }

    /// <summary>
    /// Deletes the safety snapshots that an update has made obsolete. Returns a sentence for its result, or null if there
    /// were none. Throws only if the run is cancelled, because an error here must not hide the update's result.
    /// </summary>
    public async Task<string?> ReplaceEarlierAsync(
        Func<CancellationToken, Task<GuestHandle>> getGuest,
        UpdateSnapshot current,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        try
        {
            var recorded = await records.ListForGuestAsync(current.Cluster, current.Vmid, cancellationToken);
            var kept = current.IsVerified ? 0 : DefaultKeep - 1;
            if (recorded.Count(record => record.ScheduleId is null && record.Name != current.Name) <= kept)
            {
                return null;
            }

            var handle = await getGuest(cancellationToken);
            var obsolete = (await ListReplaceableAsync(handle, cancellationToken))
                .Where(snapshot => snapshot.Name != current.Name)
                .SkipLast(kept)
                .ToList();
            foreach (var snapshot in obsolete)
            {
                await DeleteAsync(handle, snapshot, run, cancellationToken);
                await updates.RecordDeletionAsync(current.Cluster, current.Vmid, snapshot.Name);
            }

            return obsolete.Count == 0 ? null : $"Deleted the earlier {Describe(obsolete)}.";
        }
        catch (Exception e)
        {
            cancellationToken.ThrowIfCancellationRequested();
            return $"Could not delete the earlier snapshots. {e.Message}";
        }
    }

    /// <summary>Names the snapshots that <see cref="ReplaceEarlierAsync"/> would delete, for a plan.</summary>
    public async Task<IReadOnlyList<PlanWarning>> WarnOfReplacementAsync(
        GuestHandle handle,
        bool canVerify,
        CancellationToken cancellationToken
    )
    {
        var earlier = (await ListReplaceableAsync(handle, cancellationToken))
            .SkipLast(canVerify ? 0 : DefaultKeep - 1)
            .ToList();
        var update = canVerify ? "A verified update" : "The update";
        return earlier.Count == 0
            ? []
            : [new($"{update} deletes the earlier {Describe(earlier)} of {handle.Guest.DisplayName}.")];
    }

    /// <summary>Says how long a safety snapshot that is created now is kept, such as "until you delete it".</summary>
    public async Task<string> DescribeRetentionAsync(
        string cluster,
        bool replacesEarlier,
        CancellationToken cancellationToken
    )
    {
        var retention = await expiry.GetExpiryDaysAsync(cluster, cancellationToken) is { } days
            ? $"for {Plural.Format(days, "day")}, and then deleted by the next scheduled snapshot cleanup"
            : "until you delete it";
        return replacesEarlier
            ? $"{retention}, unless a later update replaces it. A verified update deletes the guest's earlier safety "
                + $"snapshots, and any other keeps the newest {DefaultKeep}. Those of failed updates are kept"
            : retention;
    }

    private static string Describe(List<ManagedSnapshotEntity> snapshots) =>
        $"{(snapshots.Count == 1 ? "snapshot" : "snapshots")} "
        + NameList.Format([.. snapshots.Select(snapshot => snapshot.Name)], MaxListedNames);

    /// <summary>Returns the safety snapshots that no failed or running update needs, oldest first.</summary>
    private async Task<List<ManagedSnapshotEntity>> ListReplaceableAsync(
        GuestHandle handle,
        CancellationToken cancellationToken
    )
    {
        var recorded = await records.ListForGuestAsync(handle.Cluster.Key, handle.Vmid, cancellationToken);
        if (!recorded.Exists(record => record.ScheduleId is null))
        {
            return [];
        }

        var needed = await updates.ListUnresolvedSnapshotsAsync(handle.Cluster.Key, handle.Vmid, cancellationToken);
        var all = await handle.Client.GetSnapshotsAsync(handle.Guest.Node, handle.Type, handle.Vmid, cancellationToken);
        return
        [
            .. (await FindAsync(handle, all, cancellationToken))
                .Where(snapshot => snapshot.ScheduleId is null && !needed.Contains(snapshot.Name))
                .OrderBy(snapshot => snapshot.Id),
        ];
    }

    private sealed class Reservation(ManagedSnapshotService service, string cluster, int vmid) : IDisposable
    {
        public void Dispose()
        {
            lock (service._lock)
            {
                service._reserved.Remove((cluster, vmid));
            }
        }
    }
}
