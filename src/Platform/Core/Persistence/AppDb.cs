using System.Collections.Concurrent;
using System.Data.Common;
using Microsoft.Data.Sqlite;

namespace Jarvis.Platform.Core;

/// <summary>
/// <c>jarvis.db</c>, with the tables of every feature. It is created and migrated before any feature starts. If that
/// fails, it is retried periodically.
/// </summary>
/// <remarks>Test servers use <c>beforeMigration</c> to fill a new database with a migrated copy.</remarks>
public sealed partial class AppDb(
    DataFolder folder,
    TimeProvider time,
    ILogger<AppDb> log,
    StorageGuard? guard = null,
    Action<SqliteConnection>? beforeMigration = null,
    SecretConversion? secretConversion = null
) : IHostedLifecycleService, IDisposable
{
    internal const string Name = "jarvis.db";
    private const int SqliteCantOpen = 14;
    private const long CheckpointThresholdBytes = 1024 * 1024;
    private readonly SqliteFile _file = new(folder.File(Name), time)
    {
        Guard = guard,
        OpensOnFullDisk = true,
        Migrate = connection =>
        {
            beforeMigration?.Invoke(connection);
            // A removed secret would otherwise stay in free pages, which every backup copies. The migrations also need
            // this: without it, SQLite leaves the pages of a table that one transaction creates and drops out of the
            // write-ahead log, and then refuses to checkpoint a new database as "malformed".
            connection.Run("PRAGMA secure_delete = ON");
            AppDbMigrator.Migrate(connection, AppDbMigrator.Migrations, time, secretConversion);
            secretConversion?.DeleteConvertedFiles(connection, folder);
        },
    };
    private readonly SemaphoreSlim _writeLock = new(1, 1);

    /// <summary>Idle read-only connections. Opening one takes longer than most reads.</summary>
    private readonly ConcurrentBag<SqliteConnection> _readers = [];
    private IDisposable? _folderLock;
    private DateTime _checkpointedWriteTime;
    private bool _disposed;
    private SqliteConnection? _writer;
    private AppDbTransaction? _transaction;
    private volatile string? _unavailableReason = "The database has not been opened yet.";
    private volatile string? _writeError;

    /// <summary>Why the open database cannot be written. It is set by a failed write, and lasts until a test write succeeds.</summary>
    public string? WriteError => _writeError;

    /// <summary>Why the database is unavailable; null if it is available.</summary>
    public string? UnavailableReason => _unavailableReason;

    /// <summary>The running write. Use it only inside the function that was passed to <see cref="WriteAsync{T}"/>.</summary>
    internal AppDbTransaction Transaction =>
        _transaction ?? throw new InvalidOperationException("Call this inside AppDb.WriteAsync.");

    /// <summary>Reads synchronously on the calling thread, as SQLite always does. Never waits for a write.</summary>
    /// <exception cref="DbException">The file cannot be read.</exception>
    public Task<T> ReadAsync<T>(Func<SqliteConnection, T> read, CancellationToken cancellationToken)
    {
        cancellationToken.ThrowIfCancellationRequested();
        return Task.FromResult(Read(read));
    }

    /// <summary>
    /// Runs a write, one caller at a time. All statements on the connection are in one transaction, which an exception
    /// rolls back.
    /// </summary>
    /// <exception cref="DbException">The file cannot be written, or a row violates a constraint.</exception>
    public async Task<T> WriteAsync<T>(Func<SqliteConnection, T> write, CancellationToken cancellationToken)
    {
        var transaction = new AppDbTransaction();
        T result;
        await _writeLock.WaitAsync(cancellationToken);
        try
        {
            ObjectDisposedException.ThrowIf(_disposed, this);
            ThrowIfUnusable();
            _transaction = transaction;
            result = _writer!.RunInTransaction(write);
            transaction.RunCommitActions();
        }
        catch (Exception e)
        {
            if (_unavailableReason is null && StorageFailure.Describe(e) is { } cause)
            {
                _writeError = cause;
            }

            throw;
        }
        finally
        {
            _transaction = null;
            _writeLock.Release();
        }

        transaction.RunNotifications();
        return result;
    }

    /// <inheritdoc cref="WriteAsync{T}"/>
    public Task WriteAsync(Action<SqliteConnection> write, CancellationToken cancellationToken) =>
        WriteAsync(
            connection =>
            {
                write(connection);
                return true;
            },
            cancellationToken
        );

    public Task StartingAsync(CancellationToken cancellationToken)
    {
        TryOpen();
        return Task.CompletedTask;
    }

    public void Dispose()
    {
        while (_readers.TryTake(out var reader))
        {
            reader.Dispose();
        }

        _file.ClearReaderPool();

        // Work that outlasts the shutdown, such as a cancelled action, may still be writing. The lock is not disposed,
        // because the writers that wait for it would never continue.
        _writeLock.Wait();
        try
        {
            if (!_disposed && _writer is not null)
            {
                _writer.Dispose();
                _file.Checkpoint();
            }
        }
        finally
        {
            _disposed = true;
            _writeLock.Release();
        }

        _folderLock?.Dispose();
    }

    public Task StartedAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StoppingAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StoppedAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    /// <inheritdoc cref="ReadAsync{T}"/>
    internal T Read<T>(Func<SqliteConnection, T> read)
    {
        ThrowIfUnusable();
        if (!_readers.TryTake(out var reader))
        {
            reader = _file.OpenReader();
        }

        try
        {
            var result = read(reader);
            _readers.Add(reader);
            return result;
        }
        catch
        {
            reader.Dispose();
            throw;
        }
    }

    /// <summary>Checkpoints the database if necessary, or tries to open it if it is unavailable.</summary>
    internal void Maintain()
    {
        if (_unavailableReason is null)
        {
            CheckpointIfNeeded();
            RetestWriting();
        }
        else
        {
            TryOpen();
        }
    }

    // On a full disk, a small write can still fit into the write-ahead log.
    private void RetestWriting()
    {
        if (_writeError is null || folder.IsDiskFull() || !_writeLock.Wait(0))
        {
            return;
        }

        try
        {
            if (!_disposed)
            {
                // The pragma writes the file's header, although the value stays the same.
                using var command = _writer!.CreateCommand();
                command.CommandText = "PRAGMA application_id = 0";
                command.ExecuteNonQuery();
                _writeError = null;
            }
        }
        catch (SqliteException e)
        {
            _writeError = StorageFailure.Describe(e) ?? e.Message;
        }
        finally
        {
            _writeLock.Release();
        }
    }

    private void ThrowIfUnusable()
    {
        if (_unavailableReason is { } reason)
        {
            throw new SqliteException(reason, SqliteCantOpen);
        }
    }

    // Checkpoints run in the background, so that no request waits for the disk.
    private void CheckpointIfNeeded()
    {
        try
        {
            if (
                new FileInfo($"{_file.Path}-wal")
                    is not { Exists: true, Length: > CheckpointThresholdBytes, LastWriteTimeUtc: var lastWriteTime }
                || lastWriteTime == _checkpointedWriteTime
            )
            {
                return;
            }

            _file.PassiveCheckpoint();
            _checkpointedWriteTime = lastWriteTime;
        }
        catch (SqliteException e)
        {
            LogCheckpointFailed(_file.Path, e.Message);
        }
    }

    private void TryOpen()
    {
        try
        {
            _folderLock ??= folder.AcquireLock();
            _writer ??= _file.OpenWriter(cacheKiB: 512, autoCheckpoint: false);
            guard?.AfterOpen(Name);
            if (_unavailableReason is not null)
            {
                LogReady(folder.Path);
            }

            _unavailableReason = null;
        }
        catch (Exception e)
            when (e is SqliteException or IOException or UnauthorizedAccessException or SchemaTooNewException)
        {
            if (_unavailableReason != e.Message)
            {
                LogUnusable(_file.Path, e.Message);
            }

            _unavailableReason = e.Message;
        }
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "Data folder {Folder} is ready")]
    private partial void LogReady(string folder);

    [LoggerMessage(Level = LogLevel.Warning, Message = "Could not checkpoint the write-ahead log of {File}: {Reason}")]
    private partial void LogCheckpointFailed(string file, string reason);

    [LoggerMessage(
        Level = LogLevel.Critical,
        Message = "{File} cannot be used: {Reason}; accounts and settings are unavailable until this is fixed"
    )]
    private partial void LogUnusable(string file, string reason);
}
