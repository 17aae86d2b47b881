using System.Collections.Concurrent;
using System.Runtime.CompilerServices;

namespace Jarvis.Integrations.Clusters;

/// <summary>
/// Caches the IP addresses of running guests. Proxmox reports them for one guest per call, so they are read only on
/// request, in small batches.
/// </summary>
internal sealed class GuestAddressCache(GuestSystemReader reader, ClusterClients clients, TimeProvider clock)
{
    [Limit("Guests whose IP addresses one request reads from Proxmox")]
    private const int MaxBatchSize = 32;
    private const int MaxAddresses = 8;

    /// <summary>A dead guest agent blocks one of a node's three pvedaemon workers for seconds.</summary>
    private const int MaxConcurrentReads = 2;
    private const int MaxConcurrentReadsOnAllNodes = 8;

    private static readonly TimeSpan MinBatchInterval = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan MaxWait = TimeSpan.FromSeconds(1);

    [Limit("Time for which a guest's IP addresses are reused")]
    private static readonly TimeSpan CacheDuration = TimeSpan.FromMinutes(5);

    [Limit("Time for which a shutdown plan of many guests does not ask a guest that reported no IP address again")]
    private static readonly TimeSpan MaxEmptyAge = TimeSpan.FromHours(1);
    private static readonly TimeSpan BootTime = TimeSpan.FromMinutes(3);
    private static readonly TimeSpan RetryWhileBooting = TimeSpan.FromSeconds(20);

    // Keyed by connection, so that a new token or address starts with an empty cache.
    private readonly ConditionalWeakTable<ClusterConnection, ClusterCache> _caches = [];
    private readonly Lock _lock = new();

    /// <param name="cluster">The cluster.</param>
    /// <param name="vmids">The guests to return, or null for all.</param>
    /// <param name="cancellationToken">Cancels the wait. A batch that has started still completes.</param>
    public async Task<GuestAddressList> GetAsync(
        LiveCluster cluster,
        IReadOnlySet<int>? vmids,
        CancellationToken cancellationToken
    )
    {
        if (clients.Find(cluster) is not { } connection)
        {
            return new([], 0);
        }

        var snapshot = cluster.Current;
        var cache = _caches.GetValue(connection, _ => new(cluster, new(clock)));
        foreach (var (vmid, entry) in cache.Entries)
        {
            if (
                cluster.Unfiltered.Guest(vmid) is not { Status: GuestStatus.Running } guest
                || guest.StartedAt != entry.StartedAt
            )
            {
                cache.Entries.TryRemove(vmid, out _);
            }
        }

        var guests = snapshot
            .View.Guests.Where(g => g.Status is GuestStatus.Running && (vmids is null || vmids.Contains(g.Vmid)))
            .ToList();
        var canRead = !cluster.Entry.Paused && snapshot.View.Header.UnreachableSince is null;
        if (canRead && guests.Exists(cache.IsDue))
        {
            await StartBatch(connection, cache, guests)
                .WaitAsync(MaxWait, clock, cancellationToken)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        var pending = canRead ? guests.Count(cache.IsDue) : 0;
        return new(
            [.. guests.Select(g => cache.Entries.GetValueOrDefault(g.Vmid)?.Result).OfType<GuestAddresses>()],
            pending
        );
    }

    /// <summary>Reports the addresses of each running guest, and reads those that are due without waiting for a batch.</summary>
    /// <remarks>Within <c>maxAge</c>, the addresses of a guest that has not restarted are reused even if they are due.</remarks>
    public Task ReadNowAsync(
        LiveCluster cluster,
        IEnumerable<GuestView> guests,
        TimeSpan maxAge,
        Action<GuestView, IReadOnlyList<string>> report,
        CancellationToken cancellationToken
    )
    {
        if (clients.Find(cluster) is not { } connection)
        {
            return Task.CompletedTask;
        }

        var cache = _caches.GetValue(connection, _ => new(cluster, new(clock)));
        List<GuestView> due = [];
        foreach (var guest in guests)
        {
            var entry = cache.Entries.GetValueOrDefault(guest.Vmid);
            if (
                entry is not null
                && entry.StartedAt == guest.StartedAt
                && (!cache.IsDue(guest) || entry.IsWithin(maxAge))
            )
            {
                report(guest, entry.Result.Addresses);
            }
            else
            {
                due.Add(guest);
            }
        }

        return ParallelReads.ForEachGuestAsync(
            due.OrderBy(guest => cache.Entries.ContainsKey(guest.Vmid)),
            MaxConcurrentReadsOnAllNodes,
            MaxConcurrentReads,
            async (guest, token) =>
                report(guest, (await ReadAsync(connection, cache, guest).WaitAsync(token)).Result.Addresses),
            cancellationToken
        );
    }

    /// <summary>Starts a batch unless one is running or has just started. Returns the latest batch.</summary>
    private Task StartBatch(ClusterConnection connection, ClusterCache cache, List<GuestView> guests)
    {
        lock (_lock)
        {
            if (cache.Batch.IsCompleted && !cache.BatchAge.IsWithin(MinBatchInterval))
            {
                var due = guests
                    .Where(cache.IsDue)
                    .OrderBy(g => cache.Entries.ContainsKey(g.Vmid))
                    .Take(MaxBatchSize)
                    .ToList();
                cache.BatchAge.Touch();
                cache.Batch = Task.Run(() => ReadBatchAsync(connection, cache, due), CancellationToken.None);
            }

            return cache.Batch;
        }
    }

    private async Task ReadBatchAsync(ClusterConnection connection, ClusterCache cache, List<GuestView> guests)
    {
        connection.Budget.TryMarkAsUserRequest();
        await Parallel.ForEachAsync(
            guests,
            new ParallelOptions { MaxDegreeOfParallelism = MaxConcurrentReads },
            async (guest, _) => await ReadAsync(connection, cache, guest)
        );
    }

    /// <summary>Joins a read that a caller has stopped waiting for, so that a dead agent is not asked twice at once.</summary>
    private Task<Entry> ReadAsync(ClusterConnection connection, ClusterCache cache, GuestView guest)
    {
        lock (_lock)
        {
            return cache.Reads.GetValueOrDefault(guest.Vmid) is { IsCompleted: false } running
                ? running
                : cache.Reads[guest.Vmid] = FetchAsync(connection, cache, guest);
        }
    }

    private async Task<Entry> FetchAsync(ClusterConnection connection, ClusterCache cache, GuestView guest)
    {
        var result = await reader.ReadAddressesAsync(cache.Cluster, connection.Client, guest);
        var addresses = result.Value ?? [];
        var isBooting = addresses.Count == 0 && clock.GetUtcNow() - guest.StartedAt < BootTime;
        return cache.Entries[guest.Vmid] = new(
            new(guest.Vmid, [.. addresses.Take(MaxAddresses).Select(a => a.Address)], result.Error),
            guest.StartedAt,
            Freshness.FromNow(clock),
            isBooting ? RetryWhileBooting : CacheDuration
        );
    }

    private sealed record Entry(GuestAddresses Result, DateTimeOffset? StartedAt, Freshness Age, TimeSpan MaxAge)
    {
        public bool IsWithin(TimeSpan maxAge) =>
            Age.IsWithin(maxAge)
            && MaxAge != RetryWhileBooting
            && (Result.Addresses.Count > 0 || Age.IsWithin(MaxEmptyAge));
    }

    private sealed class ClusterCache(LiveCluster cluster, Freshness batchAge)
    {
        public LiveCluster Cluster => cluster;

        public ConcurrentDictionary<int, Entry> Entries { get; } = new();

        public Dictionary<int, Task<Entry>> Reads { get; } = [];

        public Task Batch { get; set; } = Task.CompletedTask;

        public Freshness BatchAge => batchAge;

        /// <summary>A locked guest keeps its entry: a backup or snapshot may have frozen its agent.</summary>
        public bool IsDue(GuestView guest) =>
            !Entries.TryGetValue(guest.Vmid, out var entry)
            || (guest.Lock is null && !entry.Age.IsWithin(entry.MaxAge));
    }
}
