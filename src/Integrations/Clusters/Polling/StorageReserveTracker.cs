using Jarvis.Proxmox.Wire;

namespace Jarvis.Integrations.Clusters;

/// <summary>
/// The space that a storage's file system holds back. The cluster resources have only the total and the used space, but
/// the reserve hardly changes, so a rare read keeps the free space right. Used by one poller loop.
/// </summary>
internal sealed class StorageReserveTracker(TimeProvider clock)
{
    private const int MaxReadsPerPoll = 8;

    [Limit("Interval at which the reserved space of a file storage is read")]
    private static readonly TimeSpan MaxAge = TimeSpan.FromHours(6);
    private static readonly TimeSpan RetryInterval = TimeSpan.FromMinutes(10);

    /// <summary>For the other types, the used and the available space add up to the total.</summary>
    private static readonly string[] FileTypes = ["dir", "btrfs", "nfs", "cifs", "glusterfs", "pbs"];

    private readonly Dictionary<string, Freshness> _ages = new(StringComparer.Ordinal);
    private readonly Dictionary<string, long?> _totals = new(StringComparer.Ordinal);
    private readonly Dictionary<string, long> _reserves = new(StringComparer.Ordinal);

    /// <summary>Returns the storages to read now. One whose read fails is due again after a short time.</summary>
    public List<StorageView> TakeDue(ClusterView view)
    {
        var due = view
            .Storages.Where(storage => storage is { Status: StorageStatus.Available, QueryNode: not null })
            .Where(storage => FileTypes.Contains(storage.Type))
            .Where(storage => IsResized(storage) || _ages.GetValueOrDefault(storage.Id)?.IsWithin(MaxAge) is not true)
            .Take(MaxReadsPerPoll)
            .ToList();
        foreach (var storage in due)
        {
            if (IsResized(storage))
            {
                _reserves.Remove(storage.Id);
            }

            _totals[storage.Id] = storage.Total;
            _ages[storage.Id] = new(clock);
            _ages[storage.Id].Touch(MaxAge - RetryInterval);
        }

        return due;
    }

    public void Record(string id, LiveStorageStatus reading)
    {
        if (reading is { Total: > 0 and var total, Used: { } used, Avail: { } available })
        {
            _reserves[id] = Math.Max(0, total - used - available);
            _ages[id] = Freshness.FromNow(clock);
        }
    }

    public ClusterView ApplyTo(ClusterView view) =>
        view.Storages.All(storage => storage.Reserved == GetReserve(storage))
            ? view
            : view with
            {
                Storages = [.. view.Storages.Select(storage => storage with { Reserved = GetReserve(storage) })],
            };

    private long GetReserve(StorageView storage) =>
        FileTypes.Contains(storage.Type) && !IsResized(storage) ? _reserves.GetValueOrDefault(storage.Id) : 0;

    /// <summary>Whether this can be another file system under the same name. The size of a ZFS dataset always varies a little.</summary>
    private bool IsResized(StorageView storage) =>
        storage.Total / (double?)_totals.GetValueOrDefault(storage.Id) is < 0.9 or > 1.1;
}
