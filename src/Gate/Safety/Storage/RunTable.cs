using System.Text.Json;
using System.Text.Json.Nodes;
using Dapper;
using Microsoft.Data.Sqlite;

namespace Jarvis.Safety;

internal sealed class RunTable(SqliteConnection connection)
{
    /// <summary>The audit log records how a run ended.</summary>
    private static readonly string Select = FormattableString.Invariant(
        $"""
        SELECT audit, state, tool, arguments, targets, kind, actor, channel, tier, verdict, why, approval, digest,
            at, upid, text, snapshot, json, trusted, verification, job,
            (SELECT p.text FROM audit a JOIN supplemented_payloads p ON p.seq = a.seq
                WHERE a.id = runs.audit AND a.part = {(int)AuditPart.Outcome} AND json_valid(p.text)
                ORDER BY a.seq DESC LIMIT 1) AS outcome_payload,
            EXISTS (SELECT 1 FROM audit a WHERE a.id = runs.audit AND a.part = {(int)AuditPart.Reconciled})
                AS is_reconciled,
            (SELECT p.text FROM audit a JOIN payloads p ON p.seq = a.seq
                WHERE a.id = runs.audit AND a.part IN ({(int)AuditPart.Outcome}, {(int)AuditPart.Reconciled})
                    AND json_valid(p.text)
                ORDER BY a.seq DESC LIMIT 1) AS last_payload,
            CASE WHEN state = {(int)RunState.Failed} THEN undo END AS partial_undo,
            (SELECT coalesce(later.job, later.audit) FROM runs later
                WHERE later.audit = runs.undone_by AND later.state = {(int)RunState.Completed}) AS completed_undo
        FROM runs
        """
    );
    private static readonly string SelectById = $"{Select} WHERE audit = @auditId";
    private static readonly string SelectByState = $"{Select} WHERE state = @state ORDER BY at";

    public void Insert(StoredRun run)
    {
        connection.Execute(
            """
            INSERT INTO runs(
                audit, state, tool, arguments, targets, kind, actor, channel, tier, verdict, why, approval, digest,
                at, job)
            VALUES (
                @AuditId, @State, @Tool, @Arguments, @Targets, @Kind, @Actor, @Channel, @Tier, @Code, @Why, @Approval,
                @Digest, @At, @Job)
            """,
            new
            {
                run.AuditId,
                run.State,
                run.Tool,
                run.Arguments,
                run.Targets,
                run.Kind,
                run.Actor,
                run.Channel,
                run.Tier,
                run.Verdict.Code,
                run.Verdict.Why,
                run.Approval,
                run.Digest,
                run.At,
                run.Job,
            }
        );
        if (run.Reverses is { } reversed)
        {
            new UndoTable(connection).MarkUsed(reversed, run.AuditId);
        }
    }

    public void SetUpid(string auditId, string upid) =>
        connection.Execute("UPDATE runs SET upid = @upid WHERE audit = @auditId", new { auditId, upid });

    public void SetCheckpoint(string auditId, string? checkpoint) =>
        connection.Execute("UPDATE runs SET text = @checkpoint WHERE audit = @auditId", new { auditId, checkpoint });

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
        connection.Execute(
            """
            UPDATE runs SET state = @state, text = @text, ended_at = @at, snapshot = @snapshot, json = @isJson,
                verdict = @Code, why = @Why, trusted = @isTrusted, verification = @verification
            WHERE audit = @auditId
            """,
            new
            {
                auditId,
                state,
                text,
                at,
                snapshot,
                isJson,
                verdict.Code,
                verdict.Why,
                isTrusted,
                verification = Serialize(verification),
            }
        );

    public StoredRun? Find(string auditId) =>
        connection.QueryFirstOrDefault<RunRow>(SelectById, new { auditId }) is { } row ? ToRun(row) : null;

    public List<StoredRun> ListByState(RunState state) =>
        [.. connection.Query<RunRow>(SelectByState, new { state }).Select(ToRun)];

    /// <summary>
    /// Whether a run by this kind of caller that started after the given time is still active in the cluster.
    /// </summary>
    public bool AnyRunning(string kind, string cluster, DateTimeOffset since, IEnumerable<string> ignoredTools) =>
        connection.ExecuteScalar<bool>(
            """
            SELECT COUNT(*) > 0 FROM runs WHERE state = @Running AND kind = @kind AND at > @since
                AND EXISTS (SELECT 1 FROM json_each(targets) WHERE value ->> '$.cluster' = @cluster)
                AND instr(@ignored, ' ' || tool || ' ') = 0
            """,
            new
            {
                RunState.Running,
                kind,
                since,
                cluster,
                ignored = $" {string.Join(' ', ignoredTools)} ",
            }
        );

    public void RenameActor(string actor, string newName) =>
        connection.Execute("UPDATE runs SET actor = @newName WHERE actor = @actor", new { actor, newName });

    public void DeleteBefore(DateTimeOffset cutoff) =>
        connection.Execute(
            "DELETE FROM runs WHERE state IN (@Completed, @Failed) AND at < @cutoff",
            new
            {
                RunState.Completed,
                RunState.Failed,
                cutoff,
            }
        );

    private static string? Serialize(Verification? verification) =>
        verification is null ? null : JsonSerializer.Serialize(verification, SafetyJson.Default.Verification);

    private static StoredRun ToRun(RunRow row) =>
        new()
        {
            AuditId = row.Audit,
            State = row.State,
            Tool = row.Tool,
            Arguments = row.Arguments,
            Targets = row.Targets,
            Kind = row.Kind,
            Actor = row.Actor,
            Channel = row.Channel,
            Tier = row.Tier,
            Verdict = new Verdict(row.Verdict, row.Why),
            Approval = row.Approval,
            Digest = row.Digest,
            At = row.At,
            Upid = row.Upid,
            Text = row.Text,
            Snapshot = row.Snapshot,
            IsJson = row.Json,
            IsTrusted = row.Trusted,
            Verification = row.Verification is null
                ? null
                : JsonSerializer
                    .Deserialize(row.Verification, SafetyJson.Default.Verification)
                    ?.AsStored(row.State is RunState.Completed),
            Ending = ReadEnding(row.OutcomePayload, row.Text ?? ""),
            IsReconciled = row.IsReconciled,
            Summary = row.LastPayload is null ? null : RunSummary.Read(JsonNode.Parse(row.LastPayload) as JsonObject),
            PartialUndo = row.PartialUndo is null
                ? null
                : JsonSerializer.Deserialize(row.PartialUndo, SafetyJson.Default.StoredUndo)?.Call,
            UndoneBy = row.CompletedUndo,
            Job = row.Job,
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

    internal sealed record RunRow(
        string Audit,
        RunState State,
        string Tool,
        string Arguments,
        string Targets,
        string Kind,
        string Actor,
        string Channel,
        Tier Tier,
        VerdictCode Verdict,
        string Why,
        string? Approval,
        string Digest,
        DateTimeOffset At,
        string? Upid,
        string? Text,
        string? Snapshot,
        bool Json,
        bool Trusted,
        string? Verification,
        string? Job,
        string? OutcomePayload,
        bool IsReconciled,
        string? LastPayload,
        string? PartialUndo,
        string? CompletedUndo
    );
}
