using System.Text.Json;
using Microsoft.Data.Sqlite;

namespace Jarvis.Safety;

internal sealed class JobTable(StatementCache sql)
{
    public void Save(StoredJob job) =>
        sql.Execute(
            "INSERT OR REPLACE INTO jobs(id, document) VALUES ($0, $1)",
            job.Id,
            JsonSerializer.Serialize(job, SafetyJson.Default.StoredJob)
        );

    public StoredJob? Find(string id) => sql.QueryFirst("SELECT document FROM jobs WHERE id = $0", MapRow, id);

    public StoredJob Update(string id, Func<StoredJob, StoredJob> change)
    {
        var job = change(Find(id)!);
        Save(job);
        return job;
    }

    public List<StoredJob> ListUnfinished() =>
        sql.Query(
            "SELECT document FROM runs JOIN jobs ON jobs.id = runs.audit WHERE state = $0 ORDER BY at",
            MapRow,
            (int)RunState.Running
        );

    /// <summary>Returns the IDs and actors of the newest jobs, newest first.</summary>
    public List<(string Id, string Actor)> ListNewest(int limit) =>
        sql.Query(
            "SELECT id, actor FROM jobs JOIN runs ON jobs.id = runs.audit ORDER BY at DESC, runs.rowid DESC LIMIT $0",
            row => (row.GetString(0), row.GetString(1)),
            limit
        );

    /// <summary>Prevents the further steps of the unfinished jobs that match.</summary>
    public void StopWhere(Func<StoredJob, bool> predicate, string reason, bool isWithdrawn = false)
    {
        foreach (var job in ListUnfinished().Where(job => job.StopReason is null && predicate(job)))
        {
            Save(job with { StopReason = reason, IsWithdrawn = isWithdrawn });
        }
    }

    public void DeleteWithoutRun() => sql.Execute("DELETE FROM jobs WHERE id NOT IN (SELECT audit FROM runs)");

    private static StoredJob MapRow(SqliteDataReader row) =>
        JsonSerializer.Deserialize(row.GetString(0), SafetyJson.Default.StoredJob)!;
}
