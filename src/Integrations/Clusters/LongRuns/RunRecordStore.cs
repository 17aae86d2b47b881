using System.Data.Common;
using System.Linq.Expressions;
using System.Text.Json;
using System.Text.Json.Serialization;
using Jarvis.Platform.Core;
using Microsoft.EntityFrameworkCore;

namespace Jarvis.Integrations.Clusters;

/// <summary>
/// Stores the records of one kind of long run. A method that needs the database throws <see cref="DbException"/> while
/// it is unavailable. Register the store with <c>AddClusterData</c>.
/// </summary>
internal abstract class RunRecordStore<TRecord, TEntity>(AppDb db, LongRunTracker runs, JsonSerializerContext json)
    : IClusterData
    where TRecord : class, IRunRecord
    where TEntity : RunRecordEntity
{
    public abstract string Description { get; }

    public bool IsDeletedOnDemoStart => true;

    /// <summary>Returns the records of a cluster as they are stored, newest first.</summary>
    public virtual async Task<List<TRecord>> ListAsync(string cluster, CancellationToken cancellationToken) =>
        [.. (await ReadAsync(row => row.Cluster == cluster, cancellationToken)).OrderByDescending(r => r.StartedAt)];

    /// <summary>Like <see cref="ListAsync"/>, with the run that works on each record, if any.</summary>
    public async Task<List<(TRecord Record, LongRun? Run)>> ListWithRunsAsync(
        string cluster,
        CancellationToken cancellationToken
    )
    {
        // A run that ends during the read must not appear as interrupted.
        var before = runs.All;
        var records = await ListAsync(cluster, cancellationToken);
        List<LongRun> active = [.. runs.All, .. before];
        return records.ConvertAll(record => (record, active.Find(run => run.RecordIds.Contains(record.Id))));
    }

    public Task SaveAsync(TRecord record) => SaveAsync(() => record);

    /// <summary>Cannot be cancelled, because a stopped run must still record how far it got.</summary>
    /// <param name="getLatest">Called inside the transaction, so that parallel steps never store an older version last.</param>
    public virtual Task SaveAsync(Func<TRecord?> getLatest) =>
        db.WriteAsync(
            context =>
            {
                if (getLatest() is not { } record)
                {
                    return;
                }

                var row = CreateRow(record);
                row.Id = record.Id;
                row.Cluster = record.Cluster;
                row.Document = JsonSerializer.Serialize(record, typeof(TRecord), json);
                context.Upsert(row);
                var rows = context.Set<TEntity>().Where(e => e.Cluster == row.Cluster);
                var expired = FindExpired(record, rows);
                foreach (var id in expired)
                {
                    rows.Where(e => e.Id == id).ExecuteDelete();
                }

                OnSaved(record, expired);
            },
            CancellationToken.None
        );

    public void DeleteRows(AppDbContext context, string key) =>
        context.Set<TEntity>().Where(e => e.Cluster == key).ExecuteDelete();

    public virtual Task OnDeletedAsync(string key) => Task.CompletedTask;

    /// <summary>Creates a row with the columns that only this table has.</summary>
    protected abstract TEntity CreateRow(TRecord record);

    /// <summary>Returns the IDs of the cluster's rows that retention deletes after this record was saved.</summary>
    protected abstract List<Guid> FindExpired(TRecord saved, IQueryable<TEntity> rows);

    /// <summary>Called inside the transaction, and so in the order of the writes.</summary>
    protected virtual void OnSaved(TRecord record, List<Guid> expired) { }

    protected async Task<List<TRecord>> ReadAsync(
        Expression<Func<TEntity, bool>> filter,
        CancellationToken cancellationToken
    )
    {
        var documents = await db.ReadAsync(
            context => context.Set<TEntity>().Where(filter).Select(e => e.Document).ToList(),
            cancellationToken
        );
        return documents.ConvertAll(document => (TRecord)JsonSerializer.Deserialize(document, typeof(TRecord), json)!);
    }
}
