using System.Collections.Concurrent;
using System.Data.Common;
using System.Text.Json;
using Jarvis.Server.Platform.Persistence;
using Microsoft.EntityFrameworkCore;

namespace Jarvis.Server.Automation.Power.Sequences;

/// <summary>
/// Stores the open and the latest completed sequences of each cluster. The monitor reads them in every evaluation, so
/// they are cached. A method that needs the database throws <see cref="DbException"/> while it is unavailable.
/// </summary>
internal sealed class PowerSequenceStore(AppDb db) : IClusterData
{
    private const int MaxCompletedPerCluster = 10;

    private ConcurrentDictionary<Guid, PowerSequence>? _cache;

    public string Description => "Shutdown history, and the record of what a shutdown must still restore";

    /// <summary>Returns the sequences of a cluster, newest first.</summary>
    public async Task<List<PowerSequence>> ListAsync(string cluster, CancellationToken cancellationToken)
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

    public Task SaveAsync(PowerSequence sequence) => SaveAsync(() => sequence);

    /// <summary>Changes the latest version of a sequence, unless it has been deleted.</summary>
    public Task UpdateAsync(Guid id, Func<PowerSequence, PowerSequence> change) =>
        SaveAsync(() => Volatile.Read(ref _cache)?.GetValueOrDefault(id) is { } latest ? change(latest) : null);

    /// <summary>Cannot be cancelled, because a stopped run must still record how far it got.</summary>
    /// <param name="getLatest">Called inside the transaction, so that parallel steps never store an older version last.</param>
    public async Task SaveAsync(Func<PowerSequence?> getLatest)
    {
        var cache = await LoadAsync(CancellationToken.None);
        await db.WriteAsync(
            context =>
            {
                if (getLatest() is not { } sequence)
                {
                    return;
                }

                context.Upsert(
                    new PowerSequenceEntity
                    {
                        Id = sequence.Id,
                        Cluster = sequence.Cluster,
                        Document = JsonSerializer.Serialize(sequence, PowerJson.Default.PowerSequence),
                    }
                );
                cache[sequence.Id] = sequence;

                var expired = cache
                    .Values.Where(other => other.Cluster == sequence.Cluster && !other.IsOpen())
                    .OrderByDescending(other => other.UpdatedAt)
                    .Skip(MaxCompletedPerCluster);
                foreach (var id in expired.Select(other => other.Id))
                {
                    context.Set<PowerSequenceEntity>().Where(e => e.Id == id).ExecuteDelete();
                    cache.TryRemove(id, out _);
                }
            },
            CancellationToken.None
        );
    }

    public void DeleteRows(AppDbContext context, string key) =>
        context.Set<PowerSequenceEntity>().Where(e => e.Cluster == key).ExecuteDelete();

    public async Task OnDeletedAsync(string key)
    {
        var cache = await LoadAsync(CancellationToken.None);
        foreach (var sequence in cache.Values.Where(sequence => sequence.Cluster == key))
        {
            cache.TryRemove(sequence.Id, out _);
        }
    }

    private async Task<ConcurrentDictionary<Guid, PowerSequence>> LoadAsync(CancellationToken cancellationToken)
    {
        if (Volatile.Read(ref _cache) is { } cache)
        {
            return cache;
        }

        var documents = await db.ReadAsync(
            context => context.Set<PowerSequenceEntity>().Select(e => e.Document).ToList(),
            cancellationToken
        );
        var loaded = new ConcurrentDictionary<Guid, PowerSequence>(
            documents
                .Select(document => JsonSerializer.Deserialize(document, PowerJson.Default.PowerSequence)!)
                .ToDictionary(sequence => sequence.Id)
        );
        return Interlocked.CompareExchange(ref _cache, loaded, null) ?? loaded;
    }
}
