using Dapper;
using Microsoft.Data.Sqlite;

namespace Jarvis.Safety;

/// <summary>Stores short-lived limits: write budgets, denials and idempotency keys.</summary>
internal sealed class LimitTables(SqliteConnection connection)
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
        connection.ExecuteScalar<int>(
            """
            SELECT COALESCE(SUM(units), 0) FROM budget WHERE owner = @owner AND cluster = @cluster AND at > @cutoff
                AND NOT EXISTS (SELECT 1 FROM approvals WHERE id = budget.approval AND state IN (@First, @Second))
            """,
            new
            {
                owner,
                cluster,
                cutoff = now - Hour,
                refunded.First,
                refunded.Second,
            }
        );

    /// <param name="owner">The owner of the budget.</param>
    /// <param name="cluster">The cluster. Budgets are per cluster.</param>
    /// <param name="units">The number of targets written to.</param>
    /// <param name="now">The current time.</param>
    /// <param name="approval">The approval request whose state can refund the units, or null for no refund.</param>
    public void ConsumeBudget(string owner, string cluster, int units, DateTimeOffset now, string? approval)
    {
        connection.Execute("DELETE FROM budget WHERE at <= @cutoff", new { cutoff = now - Hour });
        connection.Execute(
            "INSERT INTO budget VALUES (@owner, @cluster, @now, @units, @approval)",
            new
            {
                owner,
                cluster,
                now,
                units,
                approval,
            }
        );
    }

    public void AddDenial(string digest, DateTimeOffset until, string approval) =>
        connection.Execute(
            "INSERT OR REPLACE INTO denials VALUES (@digest, @until, @approval)",
            new
            {
                digest,
                until,
                approval,
            }
        );

    public bool RemoveDenial(string approval) =>
        connection.Execute("DELETE FROM denials WHERE approval = @approval", new { approval }) > 0;

    public Denial? FindDenial(string digest) =>
        connection.QueryFirstOrDefault<Denial>(
            "SELECT until, approval FROM denials WHERE digest = @digest",
            new { digest }
        );

    public IdempotencyRecord? FindIdempotencyKey(string actor, string key) =>
        connection.QueryFirstOrDefault<IdempotencyRecord>(
            "SELECT digest, audit AS audit_id, approval FROM keys WHERE actor = @actor AND key = @key",
            new { actor, key }
        );

    public void SaveIdempotencyKey(string actor, string key, IdempotencyRecord entry, DateTimeOffset now)
    {
        connection.Execute("DELETE FROM keys WHERE at <= @cutoff", new { cutoff = now - IdempotencyKeyLifetime });
        connection.Execute(
            "INSERT INTO keys VALUES (@actor, @key, @Digest, @AuditId, @Approval, @now)",
            new
            {
                actor,
                key,
                entry.Digest,
                entry.AuditId,
                entry.Approval,
                now,
            }
        );
    }

    public void DeleteDenials(string prefix) =>
        connection.Execute("DELETE FROM denials WHERE instr(digest, @prefix) = 1", new { prefix });

    /// <summary>Deletes the actor's used budget and idempotency keys.</summary>
    public void DeleteActor(string actor)
    {
        connection.Execute("DELETE FROM budget WHERE owner = @actor", new { actor });
        connection.Execute("DELETE FROM keys WHERE actor = @actor", new { actor });
    }
}

/// <summary>The end of the pause after a denial, and the ID of the denied request.</summary>
internal sealed record Denial(DateTimeOffset Until, string Approval);

/// <summary>The call that an idempotency key was first used for.</summary>
internal sealed record IdempotencyRecord(string Digest, string AuditId, string? Approval);
