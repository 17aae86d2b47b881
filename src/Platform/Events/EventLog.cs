using System.Data.Common;
using System.Diagnostics;
using System.Threading.Channels;
using Jarvis.Platform.Core;

namespace Jarvis.Platform.Events;

/// <summary>
/// The append-only event log. An acknowledged event is committed and survives a process crash. After a power failure,
/// the most recent events may be lost.
/// </summary>
public sealed partial class EventLog(
    DataFolder folder,
    EventsOptions options,
    EventMeters meters,
    TimeProvider time,
    ILogger<EventLog> log,
    StorageGuard? guard = null,
    IRecordVisibility? recordVisibility = null
) : BackgroundService
{
    private const int MaxQueued = 16_384;
    private const int MaxBatch = 512;
    private const int RetentionBatchSize = 2000;
    private static readonly TimeSpan RetryInterval = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan MaxClockDrift = TimeSpan.FromDays(1);
    private static readonly TimeSpan RetentionInterval = TimeSpan.FromHours(1);
    private readonly SqliteFile _file = new(folder.File("events.db"), time, EventSchema.Schema) { Guard = guard };
    private readonly Channel<PendingEvent> _queue = Channel.CreateBounded<PendingEvent>(
        new BoundedChannelOptions(MaxQueued) { FullMode = BoundedChannelFullMode.Wait, SingleReader = true }
    );
    private readonly EventSubscriptions _subscriptions = new();
    private readonly List<PendingEvent> _batch = new(MaxBatch);
    private readonly TaskCompletionSource _firstOpenAttempt = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource _firstRetentionRun = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly ReaderWriterLockSlim _readLock = new();
    private bool _stopped;
    private bool _delayReopening;
    private long? _lastWriteFailureTimestamp;
    private EventStore? _store;
    private readonly DateTimeOffset _startedAt = time.GetUtcNow();
    private readonly long _startTimestamp = time.GetTimestamp();
    private DateTimeOffset _lastRetentionAt;
    private volatile string? _error;
    private volatile string? _readError;
    private volatile bool _unavailable;
    private long _lostCount;
    private long _reportedLostCount;
    private long _lastId;
    private long _bytesWrittenToday;

    public EventLogHealth Health =>
        new()
        {
            Available = !_unavailable,
            Error = _error,
            Queued = _queue.Reader.Count,
            Lost = Interlocked.Read(ref _lostCount),
            BytesWrittenToday = Interlocked.Read(ref _bytesWrittenToday),
            LastId = Interlocked.Read(ref _lastId),
        };

    /// <summary>
    /// Stores an event and returns its ID once it is committed. Cancelling stops the wait, but the event is still
    /// stored.
    /// </summary>
    /// <exception cref="EventLogUnavailableException">The event could not be stored.</exception>
    /// <exception cref="ArgumentException">The event type is malformed.</exception>
    public async ValueTask<long> AppendAsync(NewEvent newEvent, CancellationToken cancellationToken)
    {
        var pending = new PendingEvent(newEvent, awaited: true);
        if (_unavailable)
        {
            Interlocked.Increment(ref _lostCount);
            throw Unavailable();
        }

        try
        {
            await _queue.Writer.WriteAsync(pending, cancellationToken);
        }
        catch (ChannelClosedException)
        {
            throw ShuttingDown();
        }

        return await pending.Stored!.Task.WaitAsync(cancellationToken);
    }

    /// <summary>
    /// Queues an event without waiting. Returns false and counts the event as lost if the queue is full or the log is
    /// unavailable.
    /// </summary>
    /// <exception cref="ArgumentException">The event type is malformed.</exception>
    public bool TryPost(NewEvent newEvent)
    {
        var pending = new PendingEvent(newEvent, awaited: false);
        if (!_unavailable && _queue.Writer.TryWrite(pending))
        {
            return true;
        }

        Interlocked.Increment(ref _lostCount);
        return false;
    }

    /// <summary>
    /// Streams events as they are stored, without gaps, from the start of the enumeration. A slow subscriber catches up
    /// from the store and never delays the writer. The stream ends when the log stops or its file is replaced.
    /// </summary>
    /// <exception cref="SubscriberLaggedException">The subscriber fell more than 20,000 events behind.</exception>
    public IAsyncEnumerable<EventRow> SubscribeAsync(CancellationToken cancellationToken) =>
        _subscriptions.SubscribeAsync(
            (id, cancellationToken) => ReadAfterAsync(id, EventQuery.MaxLimit, cancellationToken),
            cancellationToken
        );

    /// <summary>Rows after <paramref name="id"/>, oldest first, at most <see cref="EventQuery.MaxLimit"/>.</summary>
    public Task<IReadOnlyList<EventRow>> ReadAfterAsync(long id, int limit, CancellationToken cancellationToken) =>
        RunReadAsync<IReadOnlyList<EventRow>>(() => new EventReader(_file).ReadAfter(id, limit), cancellationToken);

    /// <summary>Returns the events after an ID that have a type or a dotted type prefix, oldest first.</summary>
    public Task<IReadOnlyList<EventRow>> ReadAfterAsync(
        long id,
        string type,
        int limit,
        CancellationToken cancellationToken
    ) =>
        RunReadAsync<IReadOnlyList<EventRow>>(
            () => new EventReader(_file).ReadAfter(id, type, limit),
            cancellationToken
        );

    /// <summary>Queries the events in the current caller's scope.</summary>
    public Task<EventPage> ReadAsync(EventQuery query, CancellationToken cancellationToken) =>
        RunReadAsync(() => Visibility.Read(query, new EventReader(_file).Read), cancellationToken);

    /// <summary>Subscriptions and replays are not filtered. Apply this before their events reach a caller.</summary>
    internal EventVisibility Visibility { get; } = new(recordVisibility);

    /// <summary>Verifies the whole hash chain. Takes about a second for 300,000 rows.</summary>
    public Task<VerifyResult> VerifyAsync(CancellationToken cancellationToken) =>
        RunReadAsync(() => new EventReader(_file).Verify(KeyPath, cancellationToken), cancellationToken);

    /// <summary>Completes once the events that had expired at startup have been deleted.</summary>
    internal Task WaitForFirstRetentionAsync(CancellationToken cancellationToken) =>
        _firstRetentionRun.Task.WaitAsync(cancellationToken);

    private string KeyPath => folder.File("events.key");

    public override async Task StopAsync(CancellationToken cancellationToken)
    {
        _queue.Writer.TryComplete();
        if (ExecuteTask is { } running)
        {
            await running.WaitAsync(cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        await base.StopAsync(cancellationToken);
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        await Task.Yield();
        meters.Observe(this);
        try
        {
            while (!stoppingToken.IsCancellationRequested)
            {
                var open = _store is not null || !_delayReopening && TryOpen();
                _delayReopening = false;
                _firstOpenAttempt.TrySetResult();
                if (!open)
                {
                    Reject(Unavailable());
                    await Task.WhenAny(Task.Delay(RetryInterval, time, stoppingToken), _queue.Reader.Completion);
                    if (_queue.Reader.Completion.IsCompleted)
                    {
                        return;
                    }
                }
                else if (!ProcessNext() && !await WaitAsync(stoppingToken))
                {
                    return;
                }
            }
        }
        finally
        {
            Reject(ShuttingDown());
            StopReaders();
            _firstOpenAttempt.TrySetResult();
            Close();
            _subscriptions.CompleteAll();
        }
    }

    private async Task<bool> WaitAsync(CancellationToken cancellationToken)
    {
        using var timeout = new CancellationTokenSource(RetentionInterval, time);
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, timeout.Token);
        try
        {
            return await _queue.Reader.WaitToReadAsync(linked.Token);
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            return true;
        }
    }

    /// <summary>
    /// Writes one batch, or deletes one batch of expired events. Returns false if there is nothing to do.
    /// </summary>
    private bool ProcessNext()
    {
        _batch.Clear();
        while (_batch.Count < MaxBatch && _queue.Reader.TryRead(out var pending))
        {
            _batch.Add(pending);
        }

        try
        {
            if (_batch.Count == 0)
            {
                return ApplyRetention();
            }

            Write(_batch);
            _batch.Clear();
            ApplyRetention();
        }
        catch (DbException e)
        {
            MarkUnavailable(e);
            foreach (var pending in _batch)
            {
                Reject(pending, Unavailable());
            }

            Close();
            // Reopening at once helps after a single error. After a lasting one, it would fail again in a busy loop.
            var repeated = _lastWriteFailureTimestamp is { } last && time.GetElapsedTime(last) < RetryInterval;
            _delayReopening = repeated || StorageFailure.IsDatabaseFull(e);
            _lastWriteFailureTimestamp = time.GetTimestamp();
        }

        return true;
    }

    private void Write(List<PendingEvent> events)
    {
        var startedAt = Stopwatch.GetTimestamp();
        var rows = _store!.Append(events);
        meters.RecordAppend(Stopwatch.GetElapsedTime(startedAt));
        Interlocked.Exchange(ref _lastId, _store.LastId);
        Interlocked.Exchange(ref _bytesWrittenToday, _store.BytesWrittenToday);
        _subscriptions.Publish(rows);
        for (var i = 0; i < rows.Count; i++)
        {
            events[i].Stored?.TrySetResult(rows[i].Id);
        }
    }

    private bool ApplyRetention()
    {
        var now = time.GetUtcNow();
        if (now - _lastRetentionAt < RetentionInterval || _queue.Reader.Completion.IsCompleted)
        {
            return false;
        }

        // If the wall clock has drifted from the monotonic clock, it is or was wrong, so nothing is deleted.
        if ((now - _startedAt - time.GetElapsedTime(_startTimestamp)).Duration() > MaxClockDrift)
        {
            _lastRetentionAt = now;
            _firstRetentionRun.TrySetResult();
            return false;
        }

        var today = new DateTimeOffset(now.UtcDateTime.Date, TimeSpan.Zero);
        if (
            _store!.DeleteExpired(today.AddDays(-options.KeepDays), RetentionBatchSize)
            || _store.DeleteExpiredTexts(
                options.PersonalEventTypes,
                today.AddDays(-options.KeepNamesDays),
                RetentionBatchSize
            )
        )
        {
            return true;
        }

        _lastRetentionAt = now;
        _firstRetentionRun.TrySetResult();
        return false;
    }

    private bool TryOpen()
    {
        try
        {
            _store = new EventStore(_file, KeyPath, time);
            guard?.AfterOpen(DataFiles.Events);
            Interlocked.Exchange(ref _lastId, _store.LastId);
            Interlocked.Exchange(ref _bytesWrittenToday, _store.BytesWrittenToday);
            _subscriptions.OnStoreOpened(_store.LastId);
            if (_store.Damage is { } damage)
            {
                LogDamaged(damage);
                WriteSystemEvent("events.damaged", Severity.Critical, damage);
            }

            if (_unavailable)
            {
                RecordRecovery();
            }
        }
        catch (Exception e)
            when (e
                    is DbException
                        or IOException
                        or UnauthorizedAccessException
                        or InvalidDataException
                        or SchemaTooNewException
            )
        {
            MarkUnavailable(e);
            Close();
            return false;
        }

        _error = _store.Damage;
        _unavailable = false;
        return true;
    }

    // A file can open and still reject events, so the log has recovered only once this event is stored.
    private void RecordRecovery()
    {
        var lostCount = Interlocked.Read(ref _lostCount);
        WriteSystemEvent(
            "events.recovered",
            Severity.Warning,
            $"The event log has recovered. Events lost while it was unavailable: {lostCount - _reportedLostCount}."
        );
        _reportedLostCount = lostCount;
        LogRecovered(folder.Path);
    }

    private void WriteSystemEvent(string type, Severity severity, string summary)
    {
        var systemEvent = new NewEvent
        {
            Type = type,
            Severity = severity,
            Source = Source.System,
            Summary = summary,
        };
        Write([new PendingEvent(systemEvent, awaited: false)]);
    }

    private void MarkUnavailable(Exception e)
    {
        if (_error != e.Message)
        {
            LogWriteFailed(_file.Path, e.Message);
        }

        _unavailable = true;
        _error = e.Message;
    }

    private void Reject(EventLogUnavailableException error)
    {
        while (_queue.Reader.TryRead(out var pending))
        {
            Reject(pending, error);
        }
    }

    private void Reject(PendingEvent pending, EventLogUnavailableException error)
    {
        Interlocked.Increment(ref _lostCount);
        pending.Stored?.TrySetException(error);
    }

    private void Close()
    {
        _store?.Dispose();
        _store = null;
        _file.ClearReaderPool();
    }

    // Waits for active readers, so that nothing accesses the data folder after the server has stopped.
    private void StopReaders()
    {
        _readLock.EnterWriteLock();
        _stopped = true;
        _readLock.ExitWriteLock();
    }

    private static EventLogUnavailableException ShuttingDown() => new("The event log is shutting down.");

    private EventLogUnavailableException Unavailable() => new($"Events cannot be stored: {_error}");

    private async Task<T> RunReadAsync<T>(Func<T> read, CancellationToken cancellationToken)
    {
        // On a new server, the tables do not exist until the writer has created them.
        await _firstOpenAttempt.Task.WaitAsync(cancellationToken);
        try
        {
            var result = await Task.Run(
                () =>
                {
                    _readLock.EnterReadLock();
                    try
                    {
                        return _stopped ? throw ShuttingDown() : read();
                    }
                    finally
                    {
                        _readLock.ExitReadLock();
                    }
                },
                cancellationToken
            );
            _readError = null;
            return result;
        }
        catch (Exception e)
            when (e is DbException or IOException or UnauthorizedAccessException or InvalidDataException)
        {
            if (_readError != e.Message)
            {
                LogReadFailed(_file.Path, e);
            }

            _readError = e.Message;
            throw new EventLogUnavailableException($"Events cannot be read: {e.Message}", e);
        }
    }

    [LoggerMessage(
        Level = LogLevel.Critical,
        Message = "{File} cannot be written: {Reason}; no events are recorded until this is fixed"
    )]
    private partial void LogWriteFailed(string file, string reason);

    [LoggerMessage(Level = LogLevel.Error, Message = "{File} cannot be read")]
    private partial void LogReadFailed(string file, Exception reason);

    [LoggerMessage(Level = LogLevel.Warning, Message = "Events are stored in {Folder} again")]
    private partial void LogRecovered(string folder);

    [LoggerMessage(Level = LogLevel.Critical, Message = "The event log is damaged: {Reason}")]
    private partial void LogDamaged(string reason);
}
