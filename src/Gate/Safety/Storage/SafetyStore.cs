using Dapper;
using Microsoft.Data.Sqlite;

namespace Jarvis.Safety;

/// <summary>Access to the tables within one transaction.</summary>
internal sealed record SafetyTransaction(SqliteConnection Connection, AuditTable Audit)
{
    public ApprovalTable Approvals { get; } = new(Connection);
    public RunTable Runs { get; } = new(Connection);
    public JobTable Jobs { get; } = new(Connection);
    public UndoTable Undos { get; } = new(Connection);
    public LimitTables Limits { get; } = new(Connection);
    public TaintTable Taints { get; } = new(Connection);
    public FileConsentTable FileConsents { get; } = new(Connection);
    public SafetySettingsTable Settings { get; } = new(Connection);
}

/// <summary>
/// The <c>safety.db</c> database. It has a single writer, runs one transaction at a time and syncs each commit to disk.
/// It reconnects automatically after a failure, but never replaces a lost database.
/// </summary>
internal sealed class SafetyStore(string folder, TimeProvider time, MonotonicClock clock, Action<Notice> notify)
    : IDisposable
{
    private const string TotalChangesSql = "SELECT total_changes()";
    private const int MaxPendingEntries = 1024;
    private static readonly string SetVersionSql = $"PRAGMA user_version = {SafetySchema.Version}";
    private static readonly TimeSpan BatchInterval = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan RetryInterval = TimeSpan.FromSeconds(5);

    [Limit("Retention of a job's report")]
    private static readonly TimeSpan Retention = TimeSpan.FromDays(90);
    private readonly Lock _connectionLock = new();
    private readonly Lock _queueLock = new();
    private readonly List<AuditEntry> _pending = [];
    private SqliteConnection? _connection;
    private SafetyTransaction? _transaction;
    private ITimer? _batchTimer;
    private string? _error;
    private long _lastOpenAttempt;
    private bool _openAttempted;
    private bool _closed;
    private bool _openFailed;
    private long _unrecordedCount;

    /// <summary>The error that currently prevents writing, or null.</summary>
    public string? Error => Volatile.Read(ref _error);

    /// <summary>The integrity problem found in the audit log when it was opened, or null.</summary>
    public string? IntegrityError { get; private set; }

    /// <summary>The number of GREEN calls that could not be recorded.</summary>
    public long UnrecordedCount => Interlocked.Read(ref _unrecordedCount);

    public string FilePath { get; } = Path.Combine(folder, "safety.db");

    /// <summary>
    /// Called each time the database is opened, to load the state needed before any call is evaluated.
    /// </summary>
    public Action<SafetyTransaction>? OnOpened { get; init; }

    public Action? BeforeOpen { get; init; }

    public Action? AfterOpen { get; init; }

    /// <summary>Runs the change in a transaction.</summary>
    /// <exception cref="StoreUnavailableException">The change could not be written.</exception>
    public T Write<T>(Func<SafetyTransaction, T> change)
    {
        lock (_connectionLock)
        {
            try
            {
                var transaction = Open();
                transaction.Connection.Execute("BEGIN IMMEDIATE");
                var batch = TakePending();
                try
                {
                    var changesBefore = transaction.Connection.ExecuteScalar<long>(TotalChangesSql);
                    foreach (var entry in batch)
                    {
                        transaction.Audit.Append(entry);
                    }

                    var result = change(transaction);
                    transaction.Audit.SaveHead();
                    // A read-only transaction does not need to wait for the disk.
                    var wrote = transaction.Connection.ExecuteScalar<long>(TotalChangesSql) != changesBefore;
                    if (wrote)
                    {
                        transaction.Connection.Execute("UPDATE clock SET at = @Now", new { clock.Now });
                    }

                    transaction.Connection.Execute("COMMIT");
                    transaction.Audit.OnCommitted();
                    if (wrote)
                    {
                        MarkAvailable();
                    }

                    return result;
                }
                catch
                {
                    Requeue(batch);
                    Rollback(transaction);
                    throw;
                }
            }
            catch (Exception e)
                when (e is SqliteException or IOException or UnauthorizedAccessException or InvalidDataException)
            {
                MarkUnavailable(e);
                throw new StoreUnavailableException($"The safety store cannot be written: {e.Message}", e);
            }
        }
    }

    public void Write(Action<SafetyTransaction> change) =>
        Write(transaction =>
        {
            change(transaction);
            return true;
        });

    /// <summary>Queues an audit entry to be written with the next batch. Only for calls without side effects.</summary>
    public void Enqueue(AuditEntry entry)
    {
        int pendingCount;
        lock (_queueLock)
        {
            if (_closed)
            {
                Interlocked.Increment(ref _unrecordedCount);
                return;
            }

            _pending.Add(entry with { At = time.GetUtcNow() });
            pendingCount = _pending.Count;
            _batchTimer ??= time.CreateTimer(
                static store => ((SafetyStore)store!).Flush(),
                this,
                Timeout.InfiniteTimeSpan,
                Timeout.InfiniteTimeSpan
            );
        }

        // Outside the lock: a fake clock runs due timers on this thread, and a flush takes the two locks in the
        // opposite order.
        if (pendingCount == 1)
        {
            _batchTimer.Change(BatchInterval, Timeout.InfiniteTimeSpan);
        }

        if (pendingCount >= MaxPendingEntries)
        {
            Flush();
        }
    }

    /// <summary>Writes the queued entries. Entries that cannot be written are counted and discarded.</summary>
    public void Flush()
    {
        lock (_connectionLock)
        {
            if (_closed || !HasPending())
            {
                return;
            }

            try
            {
                Write(static _ => { });
            }
            catch (StoreUnavailableException)
            {
                Interlocked.Add(ref _unrecordedCount, TakePending().Count);
            }
        }
    }

    /// <summary>Reads the kill switch from the database. It counts as on if it cannot be read.</summary>
    public KillState ReadKillState()
    {
        lock (_connectionLock)
        {
            try
            {
                return Open().Settings.GetKillState();
            }
            catch (Exception e)
                when (e
                        is SqliteException
                            or IOException
                            or UnauthorizedAccessException
                            or InvalidDataException
                            or ObjectDisposedException
                )
            {
                return KillState.Unreadable;
            }
        }
    }

    public AuditKey LoadKey() => AuditKey.Load(KeyFile, createIfMissing: false);

    private string KeyFile => Path.Combine(folder, "safety.key");

    /// <summary>Opens a separate read-only connection.</summary>
    public SqliteConnection OpenReader()
    {
        Flush();
        // SQLite deletes the write-ahead log of an empty file when it opens it.
        if (IsMissingOrEmpty() && Error is { } problem)
        {
            throw new StoreUnavailableException(
                $"The safety store cannot be read: {problem}",
                new IOException(problem)
            );
        }

        var connection = new SqliteConnection(
            new SqliteConnectionStringBuilder
            {
                DataSource = FilePath,
                Mode = SqliteOpenMode.ReadOnly,
                Pooling = false,
            }.ToString()
        );
        try
        {
            connection.Open();
            return connection;
        }
        catch (SqliteException e)
        {
            connection.Dispose();
            throw new StoreUnavailableException($"The safety store cannot be read: {e.Message}", e);
        }
    }

    public void Dispose()
    {
        Flush();
        lock (_connectionLock)
        {
            lock (_queueLock)
            {
                _closed = true;
                _batchTimer?.Dispose();
            }

            Close();
        }
    }

    private SafetyTransaction Open()
    {
        ObjectDisposedException.ThrowIf(_closed, this);
        if (_transaction is not null)
        {
            return _transaction;
        }

        if (_openAttempted && time.GetElapsedTime(_lastOpenAttempt) < RetryInterval)
        {
            throw new IOException(_error ?? "the database connection was lost a moment ago");
        }

        _openAttempted = true;
        _lastOpenAttempt = time.GetTimestamp();
        try
        {
            var transaction = Connect();
            if (_openFailed)
            {
                _openFailed = false;
                MarkAvailable();
            }

            return transaction;
        }
        catch
        {
            // The next attempt needs a new connection: this one may have been opened read-only.
            _openFailed = true;
            Close();
            throw;
        }
    }

    private bool IsMissingOrEmpty() => new FileInfo(FilePath) is not { Exists: true, Length: > 0 };

    // The key is created after the tables, so a key without tables proves that the database was lost.
    private void ThrowIfLost(bool hasTables)
    {
        if (!hasTables && BeforeOpen is null && System.IO.File.Exists(KeyFile))
        {
            throw new InvalidDataException(
                "safety.db is missing or empty, but safety.key exists. "
                    + "Restore both from a backup, or remove both to start without the audit log and the policy."
            );
        }
    }

    private SafetyTransaction Connect()
    {
        if (OperatingSystem.IsWindows())
        {
            Directory.CreateDirectory(folder);
        }
        else
        {
            Directory.CreateDirectory(
                folder,
                UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute
            );
        }

        BeforeOpen?.Invoke();
        ThrowIfLost(hasTables: !IsMissingOrEmpty());
        _connection = new SqliteConnection(
            new SqliteConnectionStringBuilder
            {
                DataSource = FilePath,
                Pooling = false,
                DefaultTimeout = 5,
            }.ToString()
        );
        _connection.Open();
        if (!OperatingSystem.IsWindows())
        {
            System.IO.File.SetUnixFileMode(FilePath, UnixFileMode.UserRead | UnixFileMode.UserWrite);
        }

        if (SQLitePCL.raw.sqlite3_db_readonly(_connection.Handle, "main") == 1)
        {
            throw new IOException("safety.db is read-only.");
        }

        ThrowIfLost(hasTables: _connection.ExecuteScalar<long>("PRAGMA user_version") > 0);
        _connection.Execute("PRAGMA journal_mode = WAL");
        _connection.Execute("PRAGMA synchronous = FULL");
        Migrate(_connection);
        var lastWrite = _connection.ExecuteScalar<long?>("SELECT at FROM clock") ?? 0;
        clock.AdvanceTo(DateTimeOffset.FromUnixTimeMilliseconds(lastWrite));
        var transaction = new SafetyTransaction(_connection, new AuditTable(_connection, AuditKey.Load(KeyFile), time));
        OnOpened?.Invoke(transaction);
        _transaction = transaction;
        IntegrityError = _transaction.Audit.IntegrityError ?? IntegrityError;
        _transaction.Approvals.DeleteBefore(time.GetUtcNow() - Retention);
        _transaction.Runs.DeleteBefore(time.GetUtcNow() - Retention);
        _transaction.Jobs.DeleteWithoutRun();
        AfterOpen?.Invoke();
        return _transaction;
    }

    private static void Migrate(SqliteConnection connection)
    {
        var version = connection.ExecuteScalar<long>("PRAGMA user_version");
        if (version > SafetySchema.Version)
        {
            throw new InvalidDataException(
                $"safety.db has schema version {version}, but this server supports only {SafetySchema.Version}; "
                    + $"start the newer server."
            );
        }

        if (version == SafetySchema.Version)
        {
            return;
        }

        connection.Execute("BEGIN IMMEDIATE");
        foreach (var step in SafetySchema.Migrations.Skip((int)version))
        {
            connection.Execute(step);
        }

        if (version < FactsMigration.Version)
        {
            FactsMigration.Run(connection);
        }

        connection.Execute(SetVersionSql);
        connection.Execute("COMMIT");
    }

    private bool HasPending()
    {
        lock (_queueLock)
        {
            return _pending.Count > 0;
        }
    }

    private List<AuditEntry> TakePending()
    {
        lock (_queueLock)
        {
            List<AuditEntry> batch = [.. _pending];
            _pending.Clear();
            return batch;
        }
    }

    private void Requeue(List<AuditEntry> batch)
    {
        lock (_queueLock)
        {
            _pending.InsertRange(0, batch);
        }
    }

    private static void Rollback(SafetyTransaction transaction)
    {
        transaction.Audit.OnRolledBack();
        try
        {
            transaction.Connection.Execute("ROLLBACK");
        }
        catch (SqliteException)
        {
            // SQLite had already rolled back.
        }
    }

    private void MarkUnavailable(Exception e)
    {
        if (
            e
            is SqliteException { SqliteErrorCode: not (SqliteFull or SqliteBusy or SqliteConstraint or SqliteReadOnly) }
                or not SqliteException
        )
        {
            Close();
        }

        if (_error is null)
        {
            notify(new Notice(NoticeKind.StoreLost, null, $"The safety store cannot be written: {e.Message}"));
        }

        Volatile.Write(ref _error, e.Message);
    }

    private void MarkAvailable()
    {
        if (_error is null)
        {
            return;
        }

        Volatile.Write(ref _error, null);
        notify(
            new Notice(
                NoticeKind.StoreBack,
                null,
                $"The safety store is writable again; {UnrecordedCount} calls were not recorded."
            )
        );
    }

    private void Close()
    {
        _connection?.Dispose();
        _transaction = null;
        _connection = null;
    }

    private const int SqliteBusy = 5;
    private const int SqliteReadOnly = 8;
    private const int SqliteFull = 13;
    private const int SqliteConstraint = 19;
}
