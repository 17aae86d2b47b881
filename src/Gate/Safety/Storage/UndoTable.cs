using System.Text.Json;
using Dapper;
using Microsoft.Data.Sqlite;

namespace Jarvis.Safety;

/// <summary>The columns of a run that hold its undo, and the run that has used it.</summary>
internal sealed class UndoTable(SqliteConnection connection)
{
    public void Save(string run, StoredUndo undo) =>
        connection.Execute("UPDATE runs SET undo = @undo WHERE audit = @run", new { run, undo = Serialize(undo) });

    public StoredUndo? Find(string run) =>
        connection.ExecuteScalar<string>("SELECT undo FROM runs WHERE audit = @run", new { run }) is { } json
            ? JsonSerializer.Deserialize(json, SafetyJson.Default.StoredUndo)
            : null;

    public void MarkUsed(string run, string by) =>
        connection.Execute("UPDATE runs SET undone_by = @by WHERE audit = @run", new { run, by });

    /// <summary>Returns the audit ID of the action or job that has undone a run, or may have. A failed undo does not count.</summary>
    public string? FindUndoneBy(string run) =>
        connection.ExecuteScalar<string>(
            """
            SELECT coalesce(later.job, later.audit) FROM runs JOIN runs later ON later.audit = runs.undone_by
            WHERE runs.audit = @run AND later.state <> @Failed
            """,
            new { run, RunState.Failed }
        );

    private static string Serialize(StoredUndo undo) => JsonSerializer.Serialize(undo, SafetyJson.Default.StoredUndo);
}
