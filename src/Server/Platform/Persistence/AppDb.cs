using System.Collections.Concurrent;
using Microsoft.Data.Sqlite;

namespace Jarvis.Server.Platform.Persistence;

/// <summary>
/// <c>jarvis.db</c>, with the tables of every <see cref="Schema"/>. It is created and migrated before any feature
/// starts. If that fails, it is retried periodically.
/// </summary>
public sealed partial class AppDb(
    DataFolder folder,
    IEnumerable<Schema> schemas,
    TimeProvider time,
    ILogger<AppDb> log,
    StorageGuard? guard = null
) : BackgroundService, IHostedLifecycleService
{
    internal const string Name = "jarvis.db";
    private const int SqliteCantOpen = 14;
    private const long CheckpointThresholdBytes = 1024 * 1024;
    private static readonly TimeSpan MaintenanceInterval = TimeSpan.FromSeconds(5);
    private readonly SqliteFile _file = new(folder.File(Name), time, [.. schemas]) { Guard = guard };
    private readonly SemaphoreSlim _writeLock = new(1, 1);

    /// <summary>Idle read connections. Opening a connection takes longer than most reads.</summary>
    private readonly ConcurrentBag<SqliteConnection> _readers = [];
    private IDisposable? _folderLock;
    private DateTime _checkpointedWriteTime;
    private bool _disposed;
    private SqliteConnection? _writer;
    private volatile string? _unavailableReason = "The database has not been opened yet.";

    /// <summary>Why the database is unavailable; null if it is available.</summary>
    public string? UnavailableReason => _unavailableReason;

    /// <summary>Reads synchronously on the calling thread, as SQLite always does. Never waits for a write.</summary>
    /// <exception cref="SqliteException">The file cannot be read.</exception>
    public Task<T> ReadAsync<T>(Func<SqliteConnection, T> read, CancellationToken cancellationToken)
    {
        cancellationToken.ThrowIfCancellationRequested();
        ThrowIfUnusable();
        if (!_readers.TryTake(out var connection))
        {
            connection = _file.OpenReader();
        }

        try
        {
            var result = read(connection);
            _readers.Add(connection);
            return Task.FromResult(result);
        }
        catch
        {
            connection.Dispose();
            throw;
        }
    }

    /// <summary>Runs a write in a transaction, one caller at a time. An exception rolls it back.</summary>
    /// <exception cref="SqliteException">The file cannot be written, or a row violates a constraint.</exception>
    public async Task WriteAsync(Action<SqliteConnection> write, CancellationToken cancellationToken)
    {
        await _writeLock.WaitAsync(cancellationToken);
        try
        {
            ThrowIfUnusable();
            using var transaction = _writer!.BeginTransaction(deferred: false);
            write(_writer);
            transaction.Commit();
        }
        finally
        {
            _writeLock.Release();
        }
    }

    public Task StartingAsync(CancellationToken cancellationToken)
    {
        TryOpen();
        return Task.CompletedTask;
    }

    public override void Dispose()
    {
        base.Dispose();
        while (_readers.TryTake(out var reader))
        {
            reader.Dispose();
        }

        _file.ClearReaderPool();
        if (!_disposed && _writer is not null)
        {
            _writer.Dispose();
            _file.Checkpoint();
        }

        _disposed = true;
        _writeLock.Dispose();
        _folderLock?.Dispose();
    }

    public Task StartedAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StoppingAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StoppedAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(MaintenanceInterval, time);
        while (await timer.WaitForNextTickAsync(stoppingToken))
        {
            if (_unavailableReason is null)
            {
                CheckpointIfNeeded();
            }
            else
            {
                TryOpen();
            }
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
