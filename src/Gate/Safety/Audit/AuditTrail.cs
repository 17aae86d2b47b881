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
    public IReadOnlyList<AuditRow> Read(long before = long.MaxValue, int limit = 100, AuditFilter? filter = null) =>
        AuditTable.ReadPage(_context.Store, before, Math.Clamp(limit, 1, MaxRows), filter ?? new AuditFilter());

    /// <summary>Returns the matching actions that began below the sequence number <paramref name="before"/>, newest first.</summary>
    public IReadOnlyList<AuditAction> ReadActions(
        long before = long.MaxValue,
        int limit = 100,
        AuditActionFilter? filter = null
    ) =>
        AuditActionReader.ReadPage(
            _context.Store,
            before,
            Math.Clamp(limit, 1, MaxRows),
            filter ?? new AuditActionFilter(),
            _context.Clock.Now
        );

    /// <summary>Returns the rows of one call, oldest first.</summary>
    public IReadOnlyList<AuditRow> Of(string auditId) =>
        AuditTable.ReadCall(_context.Store, auditId, withSupplements: false);

    /// <summary>Returns the same rows with the fields that migrations have added, which the hash chain does not cover.</summary>
    public IReadOnlyList<AuditRow> ReadSupplemented(string auditId) =>
        AuditTable.ReadCall(_context.Store, auditId, withSupplements: true);

    /// <summary>Verifies the whole hash chain and reports the first invalid row.</summary>
    public AuditVerification Verify(CancellationToken cancellationToken) =>
        AuditTable.Verify(_context.Store, cancellationToken);

    /// <summary>
    /// Verifies the audit log in a folder without opening it for writing. Used by command-line tools.
    /// </summary>
    /// <exception cref="StoreUnavailableException">The log does not exist or cannot be read.</exception>
    public static AuditVerification VerifyFolder(string folder, CancellationToken cancellationToken) =>
        AuditTable.VerifyFolder(folder, cancellationToken);

    /// <summary>
    /// Deletes the payloads of old rows, keeping the rows and the hash chain. Returns the number of payloads deleted.
    /// </summary>
    public int DeleteTextsBefore(DateTimeOffset moment) =>
        _context.Store.Write(transaction => transaction.Audit.DeletePayloadsBefore(moment));

    /// <summary>
    /// Like <see cref="DeleteTextsBefore"/>, but only for read-only calls that ran, and for at most
    /// <paramref name="limit"/> rows. Changes, refusals and decisions keep their payloads.
    /// </summary>
    public int DeleteReadTextsBefore(DateTimeOffset moment, int limit) =>
        _context.Store.Write(transaction => transaction.Audit.DeleteReadPayloadsBefore(moment, limit));
}
