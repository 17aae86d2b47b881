using System.Collections.Concurrent;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;

namespace Jarvis.Maintenance.Power;

/// <summary>
/// Stores the open and the latest completed sequences of each cluster. They are cached, because workers read them
/// often and need them while the database is unavailable.
/// </summary>
internal sealed class PowerSequenceStore(AppDb db, LongRunTracker runs)
    : RunRecordStore<PowerSequence, PowerSequenceEntity>(db, runs, PowerJson.Default)
{
    private const int MaxCompletedPerCluster = 10;

    private ConcurrentDictionary<Guid, PowerSequence>? _cache;

    /// <summary>Raised after the result of <see cref="ListCached"/> has changed.</summary>
    public event Action? Changed;

    public override string Description => "Shutdown history, and the record of what a shutdown must still restore";

    public override async Task<List<PowerSequence>> ListAsync(string cluster, CancellationToken cancellationToken)
    {
        await LoadAsync(cancellationToken);
        return ListCached(cluster);
    }

    /// <summary>Like <see cref="ListAsync"/>, but empty until the sequences have been loaded.</summary>
    public List<PowerSequence> ListCached(string cluster) =>
        [
            .. (Volatile.Read(ref _cache)?.Values ?? [])
                .Where(sequence => sequence.Cluster == cluster)
                .OrderByDescending(sequence => sequence.StartedAt),
        ];

    /// <summary>Returns the open sequence of a node, or with null that of the whole cluster.</summary>
    public async Task<PowerSequence?> FindOpenAsync(
        string cluster,
        string? node,
        CancellationToken cancellationToken
    ) => (await ListAsync(cluster, cancellationToken)).Find(sequence => sequence.IsOpen() && sequence.Node == node);

    /// <summary>Changes the latest version of a sequence, unless it has been deleted.</summary>
    public Task UpdateAsync(Guid id, Func<PowerSequence, PowerSequence> change) =>
        SaveAsync(() => Volatile.Read(ref _cache)?.GetValueOrDefault(id) is { } latest ? change(latest) : null);

    public override async Task SaveAsync(Func<PowerSequence?> getLatest)
    {
        await LoadAsync(CancellationToken.None);
        await base.SaveAsync(getLatest);
    }

    public override async Task OnDeletedAsync(string key)
    {
        await LoadAsync(CancellationToken.None);
        ListCached(key).ForEach(sequence => _cache!.TryRemove(sequence.Id, out _));
        Changed?.Invoke();
    }

    public async Task LoadAsync(CancellationToken cancellationToken)
    {
        if (Volatile.Read(ref _cache) is null)
        {
            var stored = await ReadAsync(_ => true, cancellationToken);
            Interlocked.CompareExchange(ref _cache, new(stored.ToDictionary(sequence => sequence.Id)), null);
            Changed?.Invoke();
        }
    }

    protected override PowerSequenceEntity CreateRow(PowerSequence record) => new();

    protected override List<Guid> FindExpired(PowerSequence saved, IQueryable<PowerSequenceEntity> rows) =>
        [
            .. ListCached(saved.Cluster)
                .Where(other => other.Id != saved.Id)
                .Prepend(saved)
                .Where(sequence => !sequence.IsOpen())
                .OrderByDescending(sequence => sequence.UpdatedAt)
                .Skip(MaxCompletedPerCluster)
                .Select(sequence => sequence.Id),
        ];

    protected override void OnSaved(PowerSequence record, List<Guid> expired)
    {
        _cache![record.Id] = record;
        expired.ForEach(id => _cache.TryRemove(id, out _));
        Changed?.Invoke();
    }
}
