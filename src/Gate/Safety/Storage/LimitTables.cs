namespace Jarvis.Safety;

/// <summary>Stores short-lived limits: write budgets, denials and idempotency keys.</summary>
internal sealed class LimitTables(StatementCache sql)
{
    private static readonly TimeSpan Hour = TimeSpan.FromHours(1);

    [Limit("Time for which the `Idempotency-Key` of a tool call is remembered")]
    private static readonly TimeSpan IdempotencyKeyLifetime = TimeSpan.FromDays(1);

    public int GetUsedBudget(
        string owner,
        string cluster,
        DateTimeOffset now,
        (ApprovalState First, ApprovalState Second) refunded
    ) =>
        (int)
            sql.QueryInt64(
                "SELECT COALESCE(SUM(units), 0) FROM budget WHERE owner = $0 AND cluster = $1 AND at > $2 "
                    + "AND NOT EXISTS (SELECT 1 FROM approvals WHERE id = budget.approval AND state IN ($3, $4))",
                owner,
                cluster,
                Cutoff(now, Hour),
                (int)refunded.First,
                (int)refunded.Second
            );

    /// <param name="owner">The owner of the budget.</param>
    /// <param name="cluster">The cluster. Budgets are per cluster.</param>
    /// <param name="units">The number of targets written to.</param>
    /// <param name="now">The current time.</param>
    /// <param name="approval">The approval request whose state can refund the units, or null for no refund.</param>
    public void ConsumeBudget(string owner, string cluster, int units, DateTimeOffset now, string? approval)
    {
        sql.Execute("DELETE FROM budget WHERE at <= $0", Cutoff(now, Hour));
        sql.Execute(
            "INSERT INTO budget VALUES ($0, $1, $2, $3, $4)",
            owner,
            cluster,
            ApprovalTable.ToUnixMilliseconds(now),
            units,
            approval
        );
    }

    public void AddDenial(string digest, DateTimeOffset until, string approval) =>
        sql.Execute(
            "INSERT OR REPLACE INTO denials VALUES ($0, $1, $2)",
            digest,
            ApprovalTable.ToUnixMilliseconds(until),
            approval
        );

    public bool RemoveDenial(string approval) => sql.Execute("DELETE FROM denials WHERE approval = $0", approval) > 0;

    public Denial? FindDenial(string digest) =>
        sql.QueryFirst(
            "SELECT until, approval FROM denials WHERE digest = $0",
            r => new Denial(DateTimeOffset.FromUnixTimeMilliseconds(r.GetInt64(0)), r.GetString(1)),
            digest
        );

    public IdempotencyRecord? FindIdempotencyKey(string actor, string key) =>
        sql.QueryFirst(
            "SELECT digest, audit, approval FROM keys WHERE actor = $0 AND key = $1",
            r => new IdempotencyRecord(r.GetString(0), r.GetString(1), r.IsDBNull(2) ? null : r.GetString(2)),
            actor,
            key
        );

    public void SaveIdempotencyKey(string actor, string key, IdempotencyRecord entry, DateTimeOffset now)
    {
        sql.Execute("DELETE FROM keys WHERE at <= $0", Cutoff(now, IdempotencyKeyLifetime));
        sql.Execute(
            "INSERT INTO keys VALUES ($0, $1, $2, $3, $4, $5)",
            actor,
            key,
            entry.Digest,
            entry.AuditId,
            entry.Approval,
            ApprovalTable.ToUnixMilliseconds(now)
        );
    }

    public void DeleteDenials(string prefix) => sql.Execute("DELETE FROM denials WHERE instr(digest, $0) = 1", prefix);

    /// <summary>Deletes the actor's used budget and idempotency keys.</summary>
    public void DeleteActor(string actor)
    {
        sql.Execute("DELETE FROM budget WHERE owner = $0", actor);
        sql.Execute("DELETE FROM keys WHERE actor = $0", actor);
    }

    private static long Cutoff(DateTimeOffset now, TimeSpan span) => ApprovalTable.ToUnixMilliseconds(now - span);
}

/// <summary>The end of the pause after a denial, and the ID of the denied request.</summary>
internal sealed record Denial(DateTimeOffset Until, string Approval);

/// <summary>The call that an idempotency key was first used for.</summary>
internal sealed record IdempotencyRecord(string Digest, string AuditId, string? Approval);
