using Microsoft.Data.Sqlite;

namespace Jarvis.Safety;

internal sealed class ApprovalTable(StatementCache sql)
{
    private const string Columns =
        "id, state, consent, tool, arguments, digest, policy, fingerprint, tier, verdict, why, two_persons, caller, actor, person, channel, conversation, "
        + "targets, plan, seen, asked_at, expires_at, decided_at, decided_by, reason, audit, run";

    public void Insert(Approval approval) =>
        sql.Execute(
            $"INSERT INTO approvals({Columns}) VALUES ($0, $1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, "
                + "$13, $14, $15, $16, $17, $18, $19, $20, $21, $22, $23, $24, $25, $26)",
            approval.Id,
            (int)approval.State,
            (int)approval.Consent,
            approval.Tool,
            approval.Arguments,
            approval.Digest,
            approval.Policy,
            approval.Basis,
            (int)approval.Tier,
            (int)approval.Verdict,
            approval.Why,
            approval.TwoPersons,
            approval.Caller,
            approval.Actor,
            approval.Person,
            approval.Channel,
            approval.Conversation,
            approval.Targets,
            new StoredPlan(approval.Plan, approval.BareReason).Serialize(),
            approval.Seen,
            ToUnixMilliseconds(approval.AskedAt),
            ToUnixMilliseconds(approval.ExpiresAt),
            ToUnixMilliseconds(approval.DecidedAt),
            approval.DecidedBy,
            approval.Reason,
            approval.AuditId,
            approval.Run
        );

    /// <summary>Replaces the call and the plan of a request, and records who last edited it.</summary>
    public void Replace(Approval approval, string? by) =>
        sql.Execute(
            "UPDATE approvals SET arguments = $1, digest = $2, policy = $3, fingerprint = $4, tier = $5, "
                + "verdict = $6, why = $7, two_persons = $8, targets = $9, plan = $10, "
                + "seen = $11, expires_at = $12, state = 0, decided_at = NULL, decided_by = $13 WHERE id = $0",
            approval.Id,
            approval.Arguments,
            approval.Digest,
            approval.Policy,
            approval.Basis,
            (int)approval.Tier,
            (int)approval.Verdict,
            approval.Why,
            approval.TwoPersons,
            approval.Targets,
            new StoredPlan(approval.Plan, approval.BareReason).Serialize(),
            approval.Seen,
            ToUnixMilliseconds(approval.ExpiresAt),
            by
        );

    public Approval? Find(string id) => sql.QueryFirst($"SELECT {Columns} FROM approvals WHERE id = $0", MapRow, id);

    public List<Approval> List(bool openOnly, int limit) =>
        sql.Query(
            openOnly
                ? $"SELECT {Columns} FROM approvals WHERE state IN (0, 1) ORDER BY asked_at DESC LIMIT $0"
                : $"SELECT {Columns} FROM approvals ORDER BY asked_at DESC LIMIT $0",
            MapRow,
            limit
        );

    /// <summary>Stores a decision. A denied call never runs, so its arguments are erased.</summary>
    public void Decide(string id, ApprovalState state, string by, string? reason, DateTimeOffset at) =>
        sql.Execute(
            "UPDATE approvals SET state = $1, decided_by = $2, reason = $3, decided_at = $4, arguments = "
                + "CASE WHEN $1 = $5 THEN '' ELSE arguments END WHERE id = $0",
            id,
            (int)state,
            by,
            reason,
            ToUnixMilliseconds(at),
            (int)ApprovalState.Denied
        );

    public void MarkWithdrawn(string id, bool isReplaced) =>
        sql.Execute(
            $"UPDATE approvals SET plan = json_set(plan, '$.{StoredPlan.WithdrawnField}', json('true'), "
                + $"'$.{StoredPlan.ReplacedField}', json($1)) WHERE id = $0",
            id,
            isReplaced ? "true" : "false"
        );

    public void Extend(string id, DateTimeOffset until) =>
        sql.Execute("UPDATE approvals SET expires_at = $1 WHERE id = $0", id, ToUnixMilliseconds(until));

    /// <summary>Marks the approval as used. Returns false if it was already used or is not approved.</summary>
    public bool Consume(string id, string runId) =>
        sql.Execute(
            "UPDATE approvals SET state = $2, run = $1 WHERE id = $0 AND state = $3",
            id,
            runId,
            (int)ApprovalState.Consumed,
            (int)ApprovalState.Approved
        ) == 1;

    /// <summary>
    /// Stores the final state of a used approval, and replaces its arguments with their redacted form.
    /// </summary>
    public void Finish(string runId, ApprovalState state, string redactedArguments) =>
        sql.Execute(
            "UPDATE approvals SET state = $1, arguments = $2 WHERE run = $0",
            runId,
            (int)state,
            redactedArguments
        );

    public void Expire(DateTimeOffset now) =>
        sql.Execute(
            "UPDATE approvals SET state = $1, arguments = '' WHERE state IN (0, 1) AND expires_at <= $0",
            ToUnixMilliseconds(now),
            (int)ApprovalState.Expired
        );

    /// <summary>Denies all pending or approved requests and returns their IDs.</summary>
    public List<string> DenyAll(string by, string reason, DateTimeOffset at, string? actor = null)
    {
        var ids = sql.Query(
            "SELECT id FROM approvals WHERE state IN (0, 1) AND ($0 IS NULL OR actor = $0)",
            r => r.GetString(0),
            actor
        );
        foreach (var id in ids)
        {
            Decide(id, ApprovalState.Denied, by, reason, at);
        }

        return ids;
    }

    public void RenameUser(string user, string newName)
    {
        sql.Execute("UPDATE approvals SET person = $1 WHERE person = $0", user, newName);
        sql.Execute("UPDATE approvals SET decided_by = $1 WHERE decided_by = $0", user, newName);
    }

    public void RenameActor(string actor, string newName) =>
        sql.Execute("UPDATE approvals SET actor = $1 WHERE actor = $0", actor, newName);

    public int CountRequestsSince((string Direct, string Assisted) actors, DateTimeOffset since) =>
        (int)
            sql.QueryInt64(
                "SELECT COUNT(*) FROM approvals WHERE actor IN ($0, $1) AND asked_at > $2 AND consent = 1",
                actors.Direct,
                actors.Assisted,
                ToUnixMilliseconds(since)
            );

    public void DeleteBefore(DateTimeOffset cutoff) =>
        sql.Execute("DELETE FROM approvals WHERE state NOT IN (0, 1) AND asked_at < $0", ToUnixMilliseconds(cutoff));

    public static long ToUnixMilliseconds(DateTimeOffset at) => at.ToUnixTimeMilliseconds();

    private static long? ToUnixMilliseconds(DateTimeOffset? at) => at?.ToUnixTimeMilliseconds();

    private static Approval MapRow(SqliteDataReader row)
    {
        var stored = StoredPlan.Read(row.GetString(18));
        var arguments = row.GetString(4);
        return new()
        {
            Id = row.GetString(0),
            State = (ApprovalState)row.GetInt32(1),
            Consent = (Consent)row.GetInt32(2),
            Tool = row.GetString(3),
            Arguments = arguments,
            Digest = row.GetString(5),
            Policy = row.GetString(6),
            Basis = row.GetString(7),
            Tier = (Tier)row.GetInt32(8),
            Verdict = (VerdictCode)row.GetInt32(9),
            Why = row.GetString(10),
            BareReason = stored.BareReason,
            TwoPersons = row.GetInt32(11) == 1,
            Caller = row.GetString(12),
            Actor = row.GetString(13),
            Person = row.IsDBNull(14) ? null : row.GetString(14),
            Channel = row.GetString(15),
            Conversation = row.GetString(16),
            Targets = row.GetString(17),
            Plan = stored.Plan with { CanonicalArguments = arguments is "" ? null : arguments },
            Seen = row.GetString(19),
            AskedAt = DateTimeOffset.FromUnixTimeMilliseconds(row.GetInt64(20)),
            ExpiresAt = DateTimeOffset.FromUnixTimeMilliseconds(row.GetInt64(21)),
            DecidedAt = row.IsDBNull(22) ? null : DateTimeOffset.FromUnixTimeMilliseconds(row.GetInt64(22)),
            DecidedBy = row.IsDBNull(23) ? null : row.GetString(23),
            Reason = row.IsDBNull(24) ? null : row.GetString(24),
            IsWithdrawn = stored.IsWithdrawn,
            IsReplaced = stored.IsReplaced,
            AuditId = row.GetString(25),
            Run = row.IsDBNull(26) ? null : row.GetString(26),
        };
    }
}
