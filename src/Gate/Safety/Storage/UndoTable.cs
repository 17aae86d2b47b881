using System.Text.Json;

namespace Jarvis.Safety;

/// <summary>The columns of a run that hold its undo, and the run that has used it.</summary>
internal sealed class UndoTable(StatementCache sql)
{
    public void Save(string run, StoredUndo undo) =>
        sql.Execute(
            "UPDATE runs SET undo = $1 WHERE audit = $0",
            run,
            JsonSerializer.Serialize(undo, SafetyJson.Default.StoredUndo)
        );

    public StoredUndo? Find(string run) =>
        sql.QueryFirst(
            "SELECT undo FROM runs WHERE audit = $0 AND undo IS NOT NULL",
            row => JsonSerializer.Deserialize(row.GetString(0), SafetyJson.Default.StoredUndo)!,
            run
        );

    public void MarkUsed(string run, string by) =>
        sql.Execute("UPDATE runs SET undone_by = $1 WHERE audit = $0", run, by);

    /// <summary>Returns the audit ID of the action or job that has undone a run, or may have. A failed undo does not count.</summary>
    public string? FindUndoneBy(string run) =>
        sql.QueryFirst(
            "SELECT coalesce(later.job, later.audit) FROM runs JOIN runs later ON later.audit = runs.undone_by "
                + "WHERE runs.audit = $0 AND later.state <> $1",
            row => row.GetString(0),
            run,
            (int)RunState.Failed
        );
}
