using System.Data.Common;
using System.Text.Json.Serialization.Metadata;
using Jarvis.Platform.Core;

namespace Jarvis.Integrations.Clusters;

/// <summary>
/// Stores the records of one kind of long run. A method that needs the database throws <see cref="DbException"/> while
/// it is unavailable.
/// </summary>
internal abstract class RunRecordStore<TRecord>(Documents<TRecord> documents, LongRunTracker runs)
    where TRecord : class, IRunRecord
{
    protected Documents<TRecord> Documents => documents;

    /// <summary>Returns the records of a cluster as they are stored, newest first.</summary>
    public async Task<List<TRecord>> ListAsync(string cluster, CancellationToken cancellationToken) =>
        [.. (await documents.ListAsync(new(cluster), cancellationToken)).OrderByDescending(r => r.StartedAt)];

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
    public Task SaveAsync(Func<TRecord> getLatest) =>
        documents.Db.WriteAsync(
            // A step nearly always changes the record, and comparing a large one takes longer than writing it.
            connection => documents.Save(connection, getLatest(), forceNewVersion: true),
            CancellationToken.None
        );

    /// <summary>Declares records that are deleted with their cluster, and with the demo's simulator.</summary>
    protected static DocumentKind<TRecord> CreateKind(string name, JsonTypeInfo<TRecord> json) =>
        new(name, json)
        {
            Id = record => record.Id.ToString(),
            IsCached = false,
            Cluster = record => record.Cluster,
            IsDeletedOnDemoStart = true,
        };
}
