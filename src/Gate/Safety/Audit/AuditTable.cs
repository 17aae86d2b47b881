using System.Security.Cryptography;
using Microsoft.Data.Sqlite;

namespace Jarvis.Safety;

/// <summary>The audit table. It is written only inside a store transaction; reads use their own connection.</summary>
internal sealed class AuditTable
{
    public const int CheckpointRows = 1000;
    public static readonly TimeSpan CheckpointInterval = TimeSpan.FromHours(1);
    private readonly StatementCache _sql;
    private readonly AuditKey _key;
    private readonly TimeProvider _time;
    private Head _head;
    private Head _committed;

    private readonly record struct Head(long Seq, byte[] Hash, long CheckpointSeq, long CheckpointAt);

    public AuditTable(StatementCache sql, AuditKey key, TimeProvider time)
    {
        _sql = sql;
        _key = key;
        _time = time;
        var last = sql.QueryFirst("SELECT seq, hash FROM audit ORDER BY seq DESC LIMIT 1", r =>
            Tuple.Create(r.GetInt64(0), (byte[])r[1])
        );
        var stored = sql.QueryFirst("SELECT seq, hash, signature FROM head", r =>
            Tuple.Create(r.GetInt64(0), (byte[])r[1], (byte[])r[2])
        );
        var checkpoint = sql.QueryFirst("SELECT seq, at FROM checkpoints ORDER BY seq DESC LIMIT 1", r =>
            Tuple.Create(r.GetInt64(0), r.GetInt64(1))
        );
        var seq = stored?.Item1 ?? 0;
        var hash = stored?.Item2 ?? AuditChain.InitialHash.ToArray();
        if (stored is null ? last is not null : !key.Verify('h', seq, hash, stored.Item3))
        {
            // New rows must not hide the damage, so the chain continues from a random hash that no row has.
            IntegrityError = "the head of the audit log was not signed by this server";
            var highestSeq = sql.QueryInt64(
                "SELECT MAX((SELECT COALESCE(MAX(seq), 0) FROM audit), (SELECT COALESCE(MAX(seq), 0) FROM "
                    + "payloads), (SELECT COALESCE(MAX(seq), 0) FROM checkpoints))"
            );
            seq = Math.Max(seq, highestSeq);
            hash = RandomNumberGenerator.GetBytes(AuditChain.HashBytes);
        }
        else if ((last?.Item1 ?? 0) != seq || last is not null && !last.Item2.AsSpan().SequenceEqual(hash))
        {
            IntegrityError = "the newest rows of the audit log do not match the rows that were last written";
        }

        _head = _committed = new(
            seq,
            hash,
            checkpoint?.Item1 ?? 0,
            checkpoint?.Item2 ?? time.GetUtcNow().ToUnixTimeMilliseconds()
        );
    }

    /// <summary>The integrity problem found when the table was opened, or null.</summary>
    public string? IntegrityError { get; }

    public void Append(AuditEntry entry)
    {
        var seq = _head.Seq + 1;
        var at = (entry.At == default ? _time.GetUtcNow() : entry.At).ToUnixTimeMilliseconds();
        var salt = RandomNumberGenerator.GetBytes(AuditChain.SaltBytes);
        var payload = AuditChain.PayloadDigest(salt, entry.Payload);
        var hash = AuditChain.ComputeHash(_head.Hash, seq, at, entry, payload);
        _sql.Execute(
            "INSERT INTO audit VALUES ($0, $1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13)",
            seq,
            entry.Id,
            (int)entry.Part,
            at,
            entry.Kind,
            entry.Actor,
            entry.Channel,
            entry.Tool,
            (int)entry.Tier,
            entry.Verdict,
            entry.Approval,
            entry.Digest,
            payload,
            hash
        );
        _sql.Execute("INSERT INTO payloads VALUES ($0, $1, $2)", seq, salt, entry.Payload);
        _head = _head with { Seq = seq, Hash = hash };
        var now = _time.GetUtcNow().ToUnixTimeMilliseconds();
        if (
            seq - _head.CheckpointSeq >= CheckpointRows
            || now - _head.CheckpointAt >= CheckpointInterval.TotalMilliseconds
        )
        {
            _sql.Execute("INSERT INTO checkpoints VALUES ($0, $1, $2, $3)", seq, now, hash, _key.Sign('c', seq, hash));
            _head = _head with { CheckpointSeq = seq, CheckpointAt = now };
        }
    }

    /// <summary>Signs and stores the head of the chain. Call it last in any transaction that appended rows.</summary>
    public void SaveHead()
    {
        if (_head == _committed)
        {
            return;
        }

        _sql.Execute(
            "INSERT OR REPLACE INTO head VALUES (1, $0, $1, $2)",
            _head.Seq,
            _head.Hash,
            _key.Sign('h', _head.Seq, _head.Hash)
        );
    }

    public void OnCommitted() => _committed = _head;

    public void OnRolledBack() => _head = _committed;

    /// <summary>Deletes the payloads of older rows and returns their number.</summary>
    public int DeletePayloadsBefore(DateTimeOffset moment) =>
        _sql.Execute(
            "DELETE FROM payloads WHERE seq IN (SELECT seq FROM audit WHERE at < $0)",
            ApprovalTable.ToUnixMilliseconds(moment)
        );

    /// <summary>Deletes up to <paramref name="limit"/> payloads of older read-only runs, and returns their number.</summary>
    public int DeleteReadPayloadsBefore(DateTimeOffset moment, int limit) =>
        _sql.Execute(
            """
            DELETE FROM payloads WHERE seq IN (
                SELECT seq FROM payloads CROSS JOIN audit USING (seq) WHERE at < $0 AND tier = $1 AND part IN ($2, $3) LIMIT $4)
            """,
            ApprovalTable.ToUnixMilliseconds(moment),
            (int)Tier.Green,
            (int)AuditPart.Intent,
            (int)AuditPart.Outcome,
            limit
        );

    /// <summary>Returns the matching rows below a sequence number, newest first.</summary>
    public static List<AuditRow> ReadPage(SafetyStore store, long before, int limit, AuditFilter filter)
    {
        return ReadRows(
            store,
            """
            SELECT audit.*, payloads.text FROM audit LEFT JOIN payloads USING (seq)
            WHERE audit.seq < $0 AND ($2 IS NULL OR instr(lower(actor), lower($2)) > 0) AND ($3 IS NULL OR tool = $3) AND ($4 IS NULL OR verdict = $4)
                AND ($5 IS NULL OR at >= $5) AND ($6 IS NULL OR at < $6) AND ($7 IS NULL OR instr(lower(payloads.text), lower($7)) > 0)
            ORDER BY audit.seq DESC LIMIT $1
            """,
            before,
            limit,
            filter.Actor,
            filter.Tool,
            filter.Verdict,
            ToUnixMilliseconds(filter.From),
            ToUnixMilliseconds(filter.Until),
            filter.Text
        );
    }

    /// <summary>Returns the rows of one call, oldest first.</summary>
    public static List<AuditRow> ReadCall(SafetyStore store, string auditId, bool withSupplements)
    {
        var payloads = withSupplements ? "supplemented_payloads" : "payloads";
        return ReadRows(
            store,
            $"SELECT audit.*, p.text FROM audit LEFT JOIN {payloads} p USING (seq) WHERE audit.id = $0 ORDER BY audit.seq",
            auditId
        );
    }

    public static AuditVerification Verify(SafetyStore store, CancellationToken cancellationToken) =>
        Query(store, connection => AuditVerifier.Verify(connection, store.LoadKey(), cancellationToken));

    public static AuditVerification VerifyFolder(string folder, CancellationToken cancellationToken)
    {
        try
        {
            var key = AuditKey.Load(Path.Combine(folder, "safety.key"), createIfMissing: false);
            using var connection = new SqliteConnection(
                new SqliteConnectionStringBuilder
                {
                    DataSource = Path.Combine(folder, "safety.db"),
                    Mode = SqliteOpenMode.ReadOnly,
                    Pooling = false,
                }.ToString()
            );
            connection.Open();
            return AuditVerifier.Verify(connection, key, cancellationToken);
        }
        catch (Exception e)
            when (e is SqliteException or IOException or UnauthorizedAccessException or InvalidDataException)
        {
            throw new StoreUnavailableException($"The audit log cannot be verified: {e.Message}", e);
        }
    }

    public static AuditEntry MapEntry(SqliteDataReader row) =>
        new()
        {
            Id = row.GetString(1),
            Part = (AuditPart)row.GetInt32(2),
            At = DateTimeOffset.FromUnixTimeMilliseconds(row.GetInt64(3)),
            Kind = row.GetString(4),
            Actor = row.GetString(5),
            Channel = row.GetString(6),
            Tool = row.GetString(7),
            Tier = (Tier)row.GetInt32(8),
            Verdict = row.GetString(9),
            Approval = row.GetString(10),
            Digest = row.GetString(11),
            Payload = "",
        };

    private static List<AuditRow> ReadRows(SafetyStore store, string query, params object?[] values) =>
        Query(store, connection =>
        {
            using var sql = new StatementCache(connection);
            return sql.Query(query, MapRow, new ReadOnlySpan<object?>(values));
        });

    public static T Query<T>(SafetyStore store, Func<SqliteConnection, T> read)
    {
        try
        {
            using var connection = store.OpenReader();
            return read(connection);
        }
        catch (Exception e)
            when (e is SqliteException or IOException or UnauthorizedAccessException or InvalidDataException)
        {
            throw new StoreUnavailableException($"The audit log cannot be read: {store.Error ?? e.Message}", e);
        }
    }

    private static long? ToUnixMilliseconds(DateTimeOffset? at) => at?.ToUnixTimeMilliseconds();

    private static AuditRow MapRow(SqliteDataReader row)
    {
        var entry = MapEntry(row);
        return new(
            row.GetInt64(0),
            entry.Id,
            entry.Part,
            entry.At,
            entry.Kind,
            entry.Actor,
            entry.Channel,
            entry.Tool,
            entry.Tier,
            entry.Verdict,
            entry.Approval,
            entry.Digest,
            row.IsDBNull(14) ? null : row.GetString(14)
        );
    }
}
