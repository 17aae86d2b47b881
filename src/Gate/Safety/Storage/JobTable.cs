using System.Text.Json;
using Dapper;
using Microsoft.Data.Sqlite;

namespace Jarvis.Safety;

internal sealed class JobTable(SqliteConnection connection)
{
    public void Save(StoredJob job) =>
        connection.Execute(
            "INSERT OR REPLACE INTO jobs(id, document) VALUES (@Id, @document)",
            new { job.Id, document = Serialize(job) }
        );

    public StoredJob? Find(string id) =>
        connection.ExecuteScalar<string>("SELECT document FROM jobs WHERE id = @id", new { id }) is { } document
            ? Deserialize(document)
            : null;

    public StoredJob Update(string id, Func<StoredJob, StoredJob> change)
    {
        var job = change(Find(id)!);
        Save(job);
        return job;
    }

    public List<StoredJob> ListUnfinished()
    {
        var documents = connection.Query<string>(
            "SELECT document FROM runs JOIN jobs ON jobs.id = runs.audit WHERE state = @Running ORDER BY at",
            new { RunState.Running }
        );
        return [.. documents.Select(Deserialize)];
    }

    /// <summary>Returns the IDs and actors of the newest jobs, newest first.</summary>
    public IEnumerable<JobActor> ListNewest(int limit) =>
        connection.Query<JobActor>(
            "SELECT id, actor FROM jobs JOIN runs ON jobs.id = runs.audit ORDER BY at DESC, runs.rowid DESC LIMIT @limit",
            new { limit }
        );

    /// <summary>Prevents the further steps of the unfinished jobs that match.</summary>
    public void StopWhere(Func<StoredJob, bool> predicate, string reason, bool isWithdrawn = false)
    {
        foreach (var job in ListUnfinished().Where(job => job.StopReason is null && predicate(job)))
        {
            Save(job with { StopReason = reason, IsWithdrawn = isWithdrawn });
        }
    }

    public void DeleteWithoutRun() => connection.Execute("DELETE FROM jobs WHERE id NOT IN (SELECT audit FROM runs)");

    private static string Serialize(StoredJob job) => JsonSerializer.Serialize(job, SafetyJson.Default.StoredJob);

    private static StoredJob Deserialize(string document) =>
        JsonSerializer.Deserialize(document, SafetyJson.Default.StoredJob)!;

    internal sealed record JobActor(string Id, string Actor);
}
