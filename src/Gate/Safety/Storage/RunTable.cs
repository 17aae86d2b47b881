using System.Text.Json;
using System.Text.Json.Nodes;
using Microsoft.Data.Sqlite;

namespace Jarvis.Safety;

internal sealed class RunTable(StatementCache sql)
{
    private const string Columns =
        "audit, state, tool, arguments, targets, kind, actor, channel, tier, verdict, why, approval, digest, "
        + "at, upid, text, snapshot, json, trusted, verification, job";

    /// <summary>The audit log records how a run ended.</summary>
    private static readonly string ColumnsWithEnding = FormattableString.Invariant(
        $"""
        {Columns},
        (SELECT p.text FROM audit a JOIN supplemented_payloads p ON p.seq = a.seq
            WHERE a.id = runs.audit AND a.part = {(int)AuditPart.Outcome} AND json_valid(p.text)
            ORDER BY a.seq DESC LIMIT 1),
        EXISTS (SELECT 1 FROM audit a WHERE a.id = runs.audit AND a.part = {(int)AuditPart.Reconciled}),
        (SELECT p.text FROM audit a JOIN payloads p ON p.seq = a.seq
            WHERE a.id = runs.audit AND a.part IN ({(int)AuditPart.Outcome}, {(int)AuditPart.Reconciled})
                AND json_valid(p.text)
            ORDER BY a.seq DESC LIMIT 1),
        CASE WHEN state = {(int)RunState.Failed} THEN undo END,
        (SELECT coalesce(later.job, later.audit) FROM runs later
            WHERE later.audit = runs.undone_by AND later.state = {(int)RunState.Completed})
        """
    );

    public void Insert(StoredRun run)
    {
        sql.Execute(
            $"INSERT INTO runs({Columns}) VALUES ($0, $1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, NULL, NULL, NULL, 0, 0, NULL, $14)",
            run.AuditId,
            (int)run.State,
            run.Tool,
            run.Arguments,
            run.Targets,
            run.Kind,
            run.Actor,
            run.Channel,
            (int)run.Tier,
            (int)run.Verdict.Code,
            run.Verdict.Why,
            run.Approval,
            run.Digest,
            ApprovalTable.ToUnixMilliseconds(run.At),
            run.Job
        );
        if (run.Reverses is { } reversed)
        {
            new UndoTable(sql).MarkUsed(reversed, run.AuditId);
        }
    }

    public void SetUpid(string auditId, string upid) =>
        sql.Execute("UPDATE runs SET upid = $1 WHERE audit = $0", auditId, upid);

    public void SetCheckpoint(string auditId, string? checkpoint) =>
        sql.Execute("UPDATE runs SET text = $1 WHERE audit = $0", auditId, checkpoint);

    public void End(
        string auditId,
        RunState state,
        Verdict verdict,
        string text,
        DateTimeOffset at,
        string? snapshot = null,
        bool isJson = false,
        bool isTrusted = false,
        Verification? verification = null
    ) =>
        sql.Execute(
            "UPDATE runs SET state = $1, text = $2, ended_at = $3, snapshot = $4, json = $5, verdict = "
                + "$6, why = $7, trusted = $8, verification = $9 WHERE audit = $0",
            auditId,
            (int)state,
            text,
            ApprovalTable.ToUnixMilliseconds(at),
            snapshot,
            isJson ? 1 : 0,
            (int)verdict.Code,
            verdict.Why,
            isTrusted ? 1 : 0,
            verification is null ? null : JsonSerializer.Serialize(verification, SafetyJson.Default.Verification)
        );

    public StoredRun? Find(string auditId) =>
        sql.QueryFirst($"SELECT {ColumnsWithEnding} FROM runs WHERE audit = $0", MapRow, auditId);

    public List<StoredRun> ListByState(RunState state) =>
        sql.Query($"SELECT {ColumnsWithEnding} FROM runs WHERE state = $0 ORDER BY at", MapRow, (int)state);

    /// <summary>
    /// Whether a run by this kind of caller that started after the given time is still active in the cluster.
    /// </summary>
    public bool AnyRunning(string kind, string cluster, DateTimeOffset since, IEnumerable<string> ignoredTools) =>
        sql.QueryInt64(
            "SELECT COUNT(*) FROM runs WHERE state = $0 AND kind = $1 AND at > $2 AND EXISTS (SELECT 1 "
                + "FROM json_each(targets) WHERE value ->> '$.cluster' = $3) AND instr($4, ' ' || tool || ' ') = 0",
            (int)RunState.Running,
            kind,
            ApprovalTable.ToUnixMilliseconds(since),
            cluster,
            $" {string.Join(' ', ignoredTools)} "
        ) > 0;

    public void RenameActor(string actor, string newName) =>
        sql.Execute("UPDATE runs SET actor = $1 WHERE actor = $0", actor, newName);

    public void DeleteBefore(DateTimeOffset cutoff) =>
        sql.Execute(
            "DELETE FROM runs WHERE state IN ($0, $1) AND at < $2",
            (int)RunState.Completed,
            (int)RunState.Failed,
            ApprovalTable.ToUnixMilliseconds(cutoff)
        );

    private static StoredRun MapRow(SqliteDataReader row) =>
        new()
        {
            AuditId = row.GetString(0),
            State = (RunState)row.GetInt32(1),
            Tool = row.GetString(2),
            Arguments = row.GetString(3),
            Targets = row.GetString(4),
            Kind = row.GetString(5),
            Actor = row.GetString(6),
            Channel = row.GetString(7),
            Tier = (Tier)row.GetInt32(8),
            Verdict = new Verdict((VerdictCode)row.GetInt32(9), row.GetString(10)),
            Approval = row.IsDBNull(11) ? null : row.GetString(11),
            Digest = row.GetString(12),
            At = DateTimeOffset.FromUnixTimeMilliseconds(row.GetInt64(13)),
            Upid = row.IsDBNull(14) ? null : row.GetString(14),
            Text = row.IsDBNull(15) ? null : row.GetString(15),
            Snapshot = row.IsDBNull(16) ? null : row.GetString(16),
            IsJson = row.GetInt32(17) != 0,
            IsTrusted = row.GetInt32(18) != 0,
            Verification = row.IsDBNull(19)
                ? null
                : JsonSerializer
                    .Deserialize(row.GetString(19), SafetyJson.Default.Verification)
                    ?.AsStored((RunState)row.GetInt32(1) is RunState.Completed),
            Ending = ReadEnding(row.IsDBNull(21) ? null : row.GetString(21), row.IsDBNull(15) ? "" : row.GetString(15)),
            IsReconciled = row.GetInt32(22) != 0,
            Summary = row.IsDBNull(23) ? null : RunSummary.Read(JsonNode.Parse(row.GetString(23)) as JsonObject),
            PartialUndo = row.IsDBNull(24)
                ? null
                : JsonSerializer.Deserialize(row.GetString(24), SafetyJson.Default.StoredUndo)?.Call,
            UndoneBy = row.IsDBNull(25) ? null : row.GetString(25),
            Job = row.IsDBNull(20) ? null : row.GetString(20),
        };

    // A run whose outcome is unknown can outlive its payload.
    private static RunEnding ReadEnding(string? payload, string text)
    {
        if (payload is null || JsonNode.Parse(payload) is not JsonObject fields)
        {
            return new(null, null);
        }

        // Reconciliation replaces the text, but not the payload.
        var ending = RunEnding.Read(fields);
        return ending with { Step = ending.Step?.IfEqualTo(text) };
    }
}
