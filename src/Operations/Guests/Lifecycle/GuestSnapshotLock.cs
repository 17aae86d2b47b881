using System.Collections.Concurrent;

namespace Jarvis.Operations.Guests;

/// <summary>
/// A lock per guest that scheduled snapshots and snapshot expiry wait for. An update holds it while it may still roll
/// back, because ZFS rolls back only to the newest snapshot. Not reentrant.
/// </summary>
internal sealed class GuestSnapshotLock
{
    private readonly ConcurrentDictionary<(string Cluster, int Vmid), Task> _holders = new();

    /// <summary>Waits until the guest's lock is free and takes it. Dispose the result to release it.</summary>
    public async Task<IDisposable> AcquireAsync(string cluster, int vmid, CancellationToken cancellationToken)
    {
        var key = (cluster, vmid);
        var released = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        while (_holders.GetOrAdd(key, released.Task) is var holder && holder != released.Task)
        {
            await holder.WaitAsync(cancellationToken);
        }

        return new Lease(_holders, key, released);
    }

    public bool IsHeld(string cluster, int vmid) => _holders.ContainsKey((cluster, vmid));

    private sealed class Lease(
        ConcurrentDictionary<(string Cluster, int Vmid), Task> holders,
        (string Cluster, int Vmid) key,
        TaskCompletionSource released
    ) : IDisposable
    {
        public void Dispose()
        {
            holders.TryRemove(KeyValuePair.Create(key, released.Task));
            released.TrySetResult();
        }
    }
}
