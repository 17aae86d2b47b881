using System.Data.Common;
using Jarvis.Safety;
using Jarvis.Server.Clusters.Actions;
using Jarvis.Server.Platform.Formatting;

namespace Jarvis.Server.Operations.Snapshots;

/// <summary>Finds, reserves and deletes the snapshots that Jarvis created before an update or on a schedule.</summary>
internal sealed class ManagedSnapshotService(
    ManagedSnapshotStore records,
    ISnapshotExpirySource expiry,
    ProxmoxTaskRunner taskRunner
)
{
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

    /// <summary>Says how long a safety snapshot that is created now is kept, such as "until you delete it".</summary>
    public async Task<string> DescribeRetentionAsync(string cluster, CancellationToken cancellationToken) =>
        await expiry.GetExpiryDaysAsync(cluster, cancellationToken) is { } days
            ? $"for {Plural.Format(days, "day")}, and then deleted by the next scheduled snapshot cleanup"
            : "until you delete it";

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
