using Microsoft.Data.Sqlite;

namespace Jarvis.Safety;

/// <summary>
/// The part of a call that an audit row records. A refused or pending call has a single row; a run has an intent row
/// and an outcome row.
/// </summary>
public enum AuditPart
{
    Whole,
    Intent,
    Outcome,
    Reconciled,
    Decision,
}

/// <summary>
/// The result of verifying the audit log. <see cref="Whole"/> is true if the chain is intact. <see cref="Removed"/>
/// counts rows whose payload was deleted, for example by retention. <c>Why</c> is the reason why the verification
/// failed.
/// </summary>
public sealed record AuditVerification(bool Whole, long Rows, long? FirstBad, string? Why, long Removed);

/// <summary>
/// A row of the audit log. <c>Text</c> is its JSON payload (reason, redacted arguments, outcome), or null if that was
/// deleted.
/// </summary>
public sealed record AuditRow(
    long Seq,
    string Id,
    AuditPart Part,
    DateTimeOffset At,
    string Kind,
    string Actor,
    string Channel,
    string Tool,
    Tier Tier,
    string Verdict,
    string Approval,
    string Digest,
    string? Text
);

/// <summary>
/// A filter for audit rows. All given criteria must match: actor and text as case-insensitive substrings, the others
/// exactly.
/// </summary>
public sealed record AuditFilter(
    string? Actor = null,
    string? Tool = null,
    string? Verdict = null,
    DateTimeOffset? From = null,
    DateTimeOffset? Until = null,
    string? Text = null
);

/// <summary>The hash-chained audit log of tool calls and their outcomes.</summary>
public sealed class AuditTrail
{
    private const int MaxRows = 1000;
    private readonly KernelContext _context;

    internal AuditTrail(KernelContext context) => _context = context;

    /// <summary>The error that currently prevents writing to the audit log, or null.</summary>
    public string? Trouble => _context.Store.Error;

    /// <summary>The integrity problem found when the audit log was opened, or null.</summary>
    public string? Damage => _context.Store.IntegrityError;

    /// <summary>The number of read-only calls that were not recorded because the log could not be written.</summary>
    public long Unrecorded => _context.Store.UnrecordedCount;

    /// <summary>
    /// Returns the matching rows with a sequence number below <paramref name="before"/>, newest first.
    /// </summary>
    public IReadOnlyList<AuditRow> Read(long before = long.MaxValue, int limit = 100, AuditFilter? filter = null)
    {
        filter ??= new AuditFilter();
        return ReadRows(
            """
            SELECT audit.*, payloads.text FROM audit LEFT JOIN payloads USING (seq)
            WHERE audit.seq < $0 AND ($2 IS NULL OR instr(lower(actor), lower($2)) > 0) AND ($3 IS NULL OR tool = $3) AND ($4 IS NULL OR verdict = $4)
                AND ($5 IS NULL OR at >= $5) AND ($6 IS NULL OR at < $6) AND ($7 IS NULL OR instr(lower(payloads.text), lower($7)) > 0)
            ORDER BY audit.seq DESC LIMIT $1
            """,
            before,
            Math.Clamp(limit, 1, MaxRows),
            filter.Actor,
            filter.Tool,
            filter.Verdict,
            ToUnixMilliseconds(filter.From),
            ToUnixMilliseconds(filter.Until),
            filter.Text
        );
    }

    /// <summary>Returns the rows of one call, oldest first.</summary>
    public IReadOnlyList<AuditRow> Of(string auditId)
    {
        return ReadRows(
            "SELECT audit.*, payloads.text FROM audit LEFT JOIN payloads USING (seq) WHERE audit.id = $0 "
                + "ORDER BY audit.seq",
            auditId
        );
    }

    /// <summary>Verifies the whole hash chain and reports the first invalid row.</summary>
    public AuditVerification Verify(CancellationToken cancellationToken) =>
        Query(connection => AuditVerifier.Verify(connection, _context.Store.LoadKey(), cancellationToken));

    /// <summary>
    /// Verifies the audit log in a folder without opening it for writing. Used by command-line tools.
    /// </summary>
    /// <exception cref="StoreUnavailableException">The log does not exist or cannot be read.</exception>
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

    /// <summary>
    /// Deletes the payloads of old rows, keeping the rows and the hash chain. Returns the number of payloads deleted.
    /// </summary>
    public int DeleteTextsBefore(DateTimeOffset moment) =>
        _context.Store.Write(transaction =>
            transaction.Sql.Execute(
                "DELETE FROM payloads WHERE seq IN (SELECT seq FROM audit WHERE at < $0)",
                ApprovalTable.ToUnixMilliseconds(moment)
            )
        );

    private List<AuditRow> ReadRows(string query, params object?[] values) =>
        Query(connection =>
        {
            using var sql = new StatementCache(connection);
            return sql.Query(query, MapRow, new ReadOnlySpan<object?>(values));
        });

    private T Query<T>(Func<SqliteConnection, T> read)
    {
        try
        {
            using var connection = _context.Store.OpenReader();
            return read(connection);
        }
        catch (Exception e)
            when (e is SqliteException or IOException or UnauthorizedAccessException or InvalidDataException)
        {
            throw new StoreUnavailableException($"The audit log cannot be read: {Trouble ?? e.Message}", e);
        }
    }

    private static long? ToUnixMilliseconds(DateTimeOffset? at) => at?.ToUnixTimeMilliseconds();

    private static AuditRow MapRow(SqliteDataReader row)
    {
        var entry = AuditTable.MapEntry(row);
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
