using System.Security.Cryptography;
using Dapper;
using Microsoft.Data.Sqlite;

namespace Jarvis.Safety;

/// <summary>The audit table. It is written only inside a store transaction; reads use their own connection.</summary>
internal sealed class AuditTable
{
    public const string Columns =
        "seq, id, part, at, kind, actor, channel, tool, tier, verdict, approval, digest, text";
    public const int CheckpointRows = 1000;
    public static readonly TimeSpan CheckpointInterval = TimeSpan.FromHours(1);
    private readonly SqliteConnection _connection;
    private readonly AuditKey _key;
    private readonly TimeProvider _time;
    private Head _head;
    private Head _committed;

    private readonly record struct Head(long Seq, byte[] Hash, long CheckpointSeq, long CheckpointAt);

    public AuditTable(SqliteConnection connection, AuditKey key, TimeProvider time)
    {
        _connection = connection;
        _key = key;
        _time = time;
        _head = _committed = LoadHead();
    }

    /// <summary>The integrity problem found when the table was opened, or null.</summary>
    public string? IntegrityError { get; private set; }

    public void Append(AuditEntry entry)
    {
        var seq = _head.Seq + 1;
        var at = (entry.At == default ? _time.GetUtcNow() : entry.At).ToUnixTimeMilliseconds();
        var salt = RandomNumberGenerator.GetBytes(AuditChain.SaltBytes);
        var payload = AuditChain.PayloadDigest(salt, entry.Payload);
        var hash = AuditChain.ComputeHash(_head.Hash, seq, at, entry, payload);
        _connection.Execute(
            """
            INSERT INTO audit VALUES (
                @seq, @Id, @Part, @at, @Kind, @Actor, @Channel, @Tool, @Tier, @Verdict, @Approval, @Digest, @payload, @hash);
            INSERT INTO payloads VALUES (@seq, @salt, @text)
            """,
            new
            {
                seq,
                entry.Id,
                entry.Part,
                at,
                entry.Kind,
                entry.Actor,
                entry.Channel,
                entry.Tool,
                entry.Tier,
                entry.Verdict,
                entry.Approval,
                entry.Digest,
                payload = (object)payload,
                hash = (object)hash,
                salt = (object)salt,
                text = entry.Payload,
            }
        );
        _head = _head with { Seq = seq, Hash = hash };
        var now = _time.GetUtcNow().ToUnixTimeMilliseconds();
        if (
            seq - _head.CheckpointSeq >= CheckpointRows
            || now - _head.CheckpointAt >= CheckpointInterval.TotalMilliseconds
        )
        {
            _connection.Execute(
                "INSERT INTO checkpoints VALUES (@seq, @now, @hash, @signature)",
                new
                {
                    seq,
                    now,
                    hash = (object)hash,
                    signature = (object)_key.Sign('c', seq, hash),
                }
            );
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

        _connection.Execute(
            "INSERT OR REPLACE INTO head VALUES (1, @Seq, @hash, @signature)",
            new
            {
                _head.Seq,
                hash = (object)_head.Hash,
                signature = (object)_key.Sign('h', _head.Seq, _head.Hash),
            }
        );
    }

    public void OnCommitted() => _committed = _head;

    public void OnRolledBack() => _head = _committed;

    /// <summary>Deletes the payloads of older rows and returns their number.</summary>
    public int DeletePayloadsBefore(DateTimeOffset moment) =>
        _connection.Execute(
            "DELETE FROM payloads WHERE seq IN (SELECT seq FROM audit WHERE at < @moment)",
            new { moment }
        );

    /// <summary>Deletes up to <paramref name="limit"/> payloads of older read-only runs, and returns their number.</summary>
    public int DeleteReadPayloadsBefore(DateTimeOffset moment, int limit) =>
        _connection.Execute(
            """
            DELETE FROM payloads WHERE seq IN (
                SELECT seq FROM payloads CROSS JOIN audit USING (seq)
                WHERE at < @moment AND tier = @Green AND part IN (@Intent, @Outcome) LIMIT @limit)
            """,
            new
            {
                moment,
                Tier.Green,
                AuditPart.Intent,
                AuditPart.Outcome,
                limit,
            }
        );

    /// <summary>Returns the matching rows below a sequence number, newest first.</summary>
    public static List<AuditRow> ReadPage(SafetyStore store, long before, int limit, AuditFilter filter)
    {
        const string sql = $"""
            SELECT {Columns} FROM audit LEFT JOIN payloads USING (seq)
            WHERE audit.seq < @before AND (@Actor IS NULL OR instr(lower(actor), lower(@Actor)) > 0)
                AND (@Tool IS NULL OR tool = @Tool) AND (@Verdict IS NULL OR verdict = @Verdict)
                AND (@From IS NULL OR at >= @From) AND (@Until IS NULL OR at < @Until)
                AND (@Text IS NULL OR instr(lower(payloads.text), lower(@Text)) > 0)
            ORDER BY audit.seq DESC LIMIT @limit
            """;
        var parameters = new
        {
            before,
            limit,
            filter.Actor,
            filter.Tool,
            filter.Verdict,
            filter.From,
            filter.Until,
            filter.Text,
        };
        return Query(store, connection => connection.Query<AuditRow>(sql, parameters).ToList());
    }

    /// <summary>Returns the rows of one call, oldest first.</summary>
    public static List<AuditRow> ReadCall(SafetyStore store, string auditId, bool withSupplements)
    {
        var sql = withSupplements
            ? $"SELECT {Columns} FROM audit LEFT JOIN supplemented_payloads USING (seq) WHERE id = @auditId ORDER BY seq"
            : $"SELECT {Columns} FROM audit LEFT JOIN payloads USING (seq) WHERE id = @auditId ORDER BY seq";
        return Query(store, connection => connection.Query<AuditRow>(sql, new { auditId }).ToList());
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

    private Head LoadHead()
    {
        var last = _connection.QueryFirstOrDefault<RowHash>("SELECT seq, hash FROM audit ORDER BY seq DESC LIMIT 1");
        var stored = _connection.QueryFirstOrDefault<SignedAuditHash>("SELECT seq, hash, signature FROM head");
        var checkpoint = _connection.QueryFirstOrDefault<CheckpointTime>(
            "SELECT seq, at FROM checkpoints ORDER BY seq DESC LIMIT 1"
        );
        var seq = stored?.Seq ?? 0;
        var hash = stored?.Hash ?? AuditChain.InitialHash.ToArray();
        if (stored is null ? last is not null : !_key.Verify('h', seq, hash, stored.Signature))
        {
            // New rows must not hide the damage, so the chain continues from a random hash that no row has.
            IntegrityError = "the head of the audit log was not signed by this server";
            var highestSeq = _connection.ExecuteScalar<long>(
                "SELECT MAX((SELECT COALESCE(MAX(seq), 0) FROM audit), (SELECT COALESCE(MAX(seq), 0) FROM "
                    + "payloads), (SELECT COALESCE(MAX(seq), 0) FROM checkpoints))"
            );
            seq = Math.Max(seq, highestSeq);
            hash = RandomNumberGenerator.GetBytes(AuditChain.HashBytes);
        }
        else if ((last?.Seq ?? 0) != seq || last is not null && !last.Hash.AsSpan().SequenceEqual(hash))
        {
            IntegrityError = "the newest rows of the audit log do not match the rows that were last written";
        }

        return new(seq, hash, checkpoint?.Seq ?? 0, checkpoint?.At ?? _time.GetUtcNow().ToUnixTimeMilliseconds());
    }

    internal sealed record RowHash(long Seq, byte[] Hash);

    internal sealed record CheckpointTime(long Seq, long At);
}

/// <summary>The head of the audit chain, or one of its checkpoints.</summary>
internal sealed record SignedAuditHash(long Seq, byte[] Hash, byte[] Signature);
