using System.Data.Common;
using System.Threading.Channels;
using Jarvis.Platform.Core;

namespace Jarvis.Integrations.Clusters;

/// <summary>
/// Stores metrics over time: every 10 s for 2 hours, every minute for 2 days, and every 15 minutes for 90 days. Data is
/// written once a minute, so a killed process loses at most the current minute.
/// </summary>
internal sealed partial class MetricHistory(
    DataFolder folder,
    TimeProvider time,
    ILogger<MetricHistory> log,
    WorkerSupervisor supervisor,
    StorageGuard? guard = null,
    LiveClusters? clusters = null
) : Worker(supervisor, "metric history")
{
    private const int MaxPendingMinutes = 4;
    private static readonly TimeSpan MaxClockSkew = TimeSpan.FromDays(1);
    private static readonly TimeSpan RetryInterval = TimeSpan.FromSeconds(30);
    private readonly SqliteFile _file = new(folder.File("history.db"), time, HistoryStore.Schema) { Guard = guard };
    private readonly Channel<TaskCompletionSource?> _work = Channel.CreateBounded<TaskCompletionSource?>(
        new BoundedChannelOptions(MaxPendingMinutes) { FullMode = BoundedChannelFullMode.Wait, SingleReader = true }
    );
    private readonly Lock _lock = new();
    private readonly Dictionary<string, ClusterHistoryBuffer> _buffers = new(StringComparer.Ordinal);
    private Queue<MinuteBuffer> _pending = new();
    private readonly HashSet<string> _pendingDeletes = new(StringComparer.Ordinal);
    private readonly TaskCompletionSource _firstOpenAttempt = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private HistoryImport? _pendingImport;
    private HistoryStore? _store;
    private DateTimeOffset _retryAt;
    private long _lastCleanupDay;
    private long _droppedCount;
    private bool _targetsLoaded;
    private volatile string? _writeError;
    private volatile string? _readError;

    public HistoryHealth Health
    {
        get
        {
            lock (_lock)
            {
                var rejected = _buffers.Values.Sum(r => r.RejectedCount);
                return new(
                    _writeError is null && _store is not null,
                    _writeError
                        ?? (
                            rejected > 0
                                ? $"{rejected} targets exceed the limit of {ClusterHistoryBuffer.MaxTargets} per cluster and are not recorded."
                                : null
                        ),
                    _droppedCount,
                    _buffers.Values.Sum(r => r.Count)
                );
            }
        }
    }

    /// <summary>
    /// Records a sample without blocking. Drops samples that arrive before the file was first opened, and samples whose
    /// time is more than a day from now.
    /// </summary>
    public void Record(HistorySample sample)
    {
        var skew = (sample.At - time.GetUtcNow()).Duration();
        lock (_lock)
        {
            if (!_targetsLoaded || skew > MaxClockSkew)
            {
                _droppedCount++;
                if (!_targetsLoaded && _writeError is not null)
                {
                    // No minute is queued until the file has been opened once, so nothing else triggers a retry.
                    _work.Writer.TryWrite(null);
                }

                return;
            }

            if (!_buffers.TryGetValue(sample.Cluster, out var buffer))
            {
                _buffers[sample.Cluster] = buffer = new ClusterHistoryBuffer(sample.Cluster);
            }

            if (buffer.Add(sample) is not { } finished)
            {
                return;
            }

            Enqueue(finished);
        }

        // A full channel loses nothing, because the writer processes all pending minutes each time it wakes.
        _work.Writer.TryWrite(null);
    }

    /// <summary>
    /// Fills the gaps in a cluster's past from another source, and keeps what is stored. One import can run at a
    /// time. Returns false if the file could not be written.
    /// </summary>
    public async Task<bool> ImportAsync(
        string cluster,
        TimeSpan range,
        Func<DateTimeOffset, IEnumerable<HistoryPoint>> read,
        CancellationToken cancellationToken
    )
    {
        await _firstOpenAttempt.Task.WaitAsync(cancellationToken);
        ClusterHistoryBuffer? buffer;
        lock (_lock)
        {
            if (!_targetsLoaded || _writeError is not null)
            {
                return false;
            }

            if (!_buffers.TryGetValue(cluster, out buffer))
            {
                _buffers[cluster] = buffer = new ClusterHistoryBuffer(cluster);
            }
        }

        var import = new HistoryImport(cluster, Now);
        foreach (var level in HistoryLevel.All)
        {
            var first = level.Floor(import.End - Math.Min(level.Retention, (long)range.TotalSeconds));
            for (var start = first; start < level.Floor(import.End); start += level.Span)
            {
                cancellationToken.ThrowIfCancellationRequested();
                import.AddSpan(level, start, read, AssignSlot);
            }
        }

        lock (_lock)
        {
            if (_buffers.GetValueOrDefault(cluster) != buffer)
            {
                // The cluster was deleted meanwhile.
                return false;
            }

            _pendingImport = import;
        }

        await FlushAsync(cancellationToken);
        return _writeError is null;

        int? AssignSlot(string target)
        {
            lock (_lock)
            {
                return buffer.GetOrAssignSlot(target);
            }
        }
    }

    /// <summary>
    /// Reads a target's metrics in a time range, at the finest resolution that is stored and that
    /// <paramref name="maxPoints"/> allows. Unknown targets and times return null values.
    /// </summary>
    /// <exception cref="ArgumentException">
    /// The range is empty, or the maximum number of points is less than 1.
    /// </exception>
    /// <exception cref="HistoryUnavailableException">The file cannot be read.</exception>
    public async Task<HistorySeries> ReadAsync(
        string cluster,
        string target,
        IReadOnlyList<Metric> metrics,
        DateTimeOffset from,
        DateTimeOffset to,
        int maxPoints,
        CancellationToken cancellationToken
    )
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(maxPoints, 1);
        if (from >= to)
        {
            throw new ArgumentException("The start of the range must be before its end.", nameof(from));
        }

        var now = time.GetUtcNow().ToUnixTimeSeconds();
        var last = HistoryLevel.All[^1];
        var first = Math.Max(from.ToUnixTimeSeconds(), now - last.Retention);
        var end = Math.Min(to.ToUnixTimeSeconds(), now + last.Step);
        var level = HistoryLevel.All.FirstOrDefault(l => first >= now - l.Retention - l.Step) ?? last;
        var stride = (int)
            Math.Max(1, (Math.Max(0, end - first) + (long)level.Step * maxPoints - 1) / ((long)level.Step * maxPoints));
        var step = level.Step * stride;
        var start = first / step * step;
        var points = (int)Math.Clamp((end - start + step - 1) / step, 0, maxPoints);
        var reader = new HistoryReader(level, stride, start, points, GetStart(cluster, target));
        bool isDeleted;
        lock (_lock)
        {
            isDeleted = _pendingDeletes.Contains(cluster);
            if (_buffers.TryGetValue(cluster, out var buffer) && buffer.FindSlot(target) is { } slot)
            {
                foreach (var minuteBuffer in _pending.Where(m => m.Cluster == cluster))
                {
                    reader.Add(minuteBuffer, slot);
                }

                if (buffer.Current is { } current)
                {
                    reader.Add(current, slot);
                }
            }
        }

        // The data in the file belongs to a removed cluster and is about to be deleted.
        if (isDeleted)
        {
            return reader.ToSeries(metrics);
        }

        // On a new server, the tables do not exist until the writer has created them.
        await _firstOpenAttempt.Task.WaitAsync(cancellationToken);
        try
        {
            await Task.Run(() => reader.Add(_file, cluster, target, end), cancellationToken);
            _readError = null;
        }
        catch (DbException e)
        {
            if (_readError != e.Message)
            {
                LogReadFailed(_file.Path, e);
            }

            _readError = e.Message;
            throw new HistoryUnavailableException(e.Message, e);
        }

        return reader.ToSeries(metrics);
    }

    /// <summary>Returns the Unix time before which the series of a guest, or of its file system, is an earlier guest's.</summary>
    public long GetStart(string cluster, string target)
    {
        var vmid = ResourceRef.Parse(string.Join('/', target.Split('/').Take(2))).Vmid;
        return clusters?.Find(cluster)?.Ledger.Find(vmid)?.RecordsSince?.ToUnixTimeSeconds() ?? 0;
    }

    /// <summary>
    /// Deletes a cluster's history before any data of a new cluster with the same key is written. The old data is
    /// hidden immediately, even while the file is not writable.
    /// </summary>
    public void DeleteCluster(string cluster)
    {
        lock (_lock)
        {
            _buffers.Remove(cluster);
            _pending = new(_pending.Where(minuteBuffer => minuteBuffer.Cluster != cluster));
            _pendingDeletes.Add(cluster);
            _pendingImport = _pendingImport?.Cluster == cluster ? null : _pendingImport;
        }

        _work.Writer.TryWrite(null);
    }

    public override async Task StopAsync(CancellationToken cancellationToken)
    {
        _work.Writer.TryComplete();
        if (ExecuteTask is { } running)
        {
            await running.WaitAsync(cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        await base.StopAsync(cancellationToken);
    }

    /// <summary>Completes when all finished minutes have been written and rolled up.</summary>
    internal async Task FlushAsync(CancellationToken cancellationToken)
    {
        var done = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        await _work.Writer.WriteAsync(done, cancellationToken);
        await done.Task.WaitAsync(cancellationToken);
    }

    protected override async Task WorkAsync(CancellationToken stoppingToken)
    {
        await Task.Yield();
        WritePending();
        await foreach (var done in _work.Reader.ReadAllAsync(stoppingToken))
        {
            WritePending();
            done?.TrySetResult();
        }

        lock (_lock)
        {
            foreach (var buffer in _buffers.Values)
            {
                if (buffer.TakeCurrent() is { } minuteBuffer)
                {
                    Enqueue(minuteBuffer);
                }
            }
        }

        WritePending();
        var wasOpen = _store is not null;
        Close();
        if (wasOpen)
        {
            _file.Checkpoint();
        }
    }

    private void Close()
    {
        _store?.Dispose();
        _store = null;
        _file.ClearReaderPool();
    }

    private void Enqueue(MinuteBuffer minuteBuffer)
    {
        _pending.Enqueue(minuteBuffer);
        if (_pending.Count <= MaxPendingMinutes * Math.Max(1, _buffers.Count))
        {
            return;
        }

        _pending.Dequeue();
        _droppedCount++;
    }

    private void WritePending()
    {
        try
        {
            if (_store is null && !TryOpen())
            {
                return;
            }

            _firstOpenAttempt.TrySetResult();
            while (PeekPending() is { } next)
            {
                _store!.Write(next.Minute, next.Added, Now);
                lock (_lock)
                {
                    // A cluster that was deleted in the meantime is removed before anything else is written.
                    if (_pendingDeletes.Contains(next.Minute.Cluster))
                    {
                        continue;
                    }

                    _buffers[next.Minute.Cluster].Unsaved.RemoveRange(0, next.Added.Count);
                    if (_pending.TryPeek(out var head) && head == next.Minute)
                    {
                        _pending.Dequeue();
                    }
                }
            }

            if (Interlocked.Exchange(ref _pendingImport, null) is { } import)
            {
                _store!.Write(import, Now);
            }

            RunMaintenance();
            _writeError = null;
        }
        catch (Exception e)
            when (e is DbException or IOException or UnauthorizedAccessException or SchemaTooNewException)
        {
            if (_writeError != e.Message)
            {
                LogUnavailable(_file.Path, e.Message);
            }

            _writeError = e.Message;
            _retryAt = time.GetUtcNow() + RetryInterval;
            Close();
        }
        finally
        {
            _firstOpenAttempt.TrySetResult();
        }
    }

    private long Now => time.GetUtcNow().ToUnixTimeSeconds();

    private (MinuteBuffer Minute, List<(string Target, int Slot)> Added)? PeekPending()
    {
        ApplyPendingDeletes();
        lock (_lock)
        {
            return _pending.TryPeek(out var minuteBuffer)
                ? (minuteBuffer, [.. _buffers[minuteBuffer.Cluster].Unsaved])
                : null;
        }
    }

    private void ApplyPendingDeletes()
    {
        List<string> deleted;
        lock (_lock)
        {
            deleted = [.. _pendingDeletes];
        }

        foreach (var cluster in deleted)
        {
            _store!.DeleteCluster(cluster);
            lock (_lock)
            {
                _pendingDeletes.Remove(cluster);
            }
        }
    }

    private bool TryOpen()
    {
        if (WallClock.IsWaiting(_retryAt, time.GetUtcNow(), RetryInterval))
        {
            return false;
        }

        _store = new HistoryStore(_file);
        guard?.AfterOpen(DataFiles.History);
        ApplyPendingDeletes();
        lock (_lock)
        {
            if (_targetsLoaded)
            {
                return true;
            }

            foreach (var (cluster, target, slot) in _store.ReadTargets())
            {
                if (!_buffers.TryGetValue(cluster, out var buffer))
                {
                    _buffers[cluster] = buffer = new ClusterHistoryBuffer(cluster);
                }

                buffer.Load(target, slot);
            }

            foreach (var buffer in _buffers.Values)
            {
                buffer.CompleteLoad();
            }

            _targetsLoaded = true;
        }

        return true;
    }

    private void RunMaintenance()
    {
        List<string> clusters;
        lock (_lock)
        {
            clusters = [.. _buffers.Keys];
        }

        foreach (var cluster in clusters)
        {
            while (_store!.RollUp(cluster, Now)) { }
        }

        if (Now / 86400 == _lastCleanupDay)
        {
            return;
        }

        _lastCleanupDay = Now / 86400;
        foreach (var cluster in clusters)
        {
            List<string> activeTargets;
            lock (_lock)
            {
                activeTargets = _buffers.GetValueOrDefault(cluster)?.TakeActiveTargets() ?? [];
            }

            var expired = _store!.UpdateActiveTargets(cluster, activeTargets, Now);
            lock (_lock)
            {
                foreach (var target in expired)
                {
                    _buffers.GetValueOrDefault(cluster)?.RemoveTarget(target);
                }
            }
        }
    }

    [LoggerMessage(
        Level = LogLevel.Error,
        Message = "{File} cannot be used: {Reason}; metric history is not recorded until this is fixed"
    )]
    private partial void LogUnavailable(string file, string reason);

    [LoggerMessage(Level = LogLevel.Error, Message = "{File} cannot be read")]
    private partial void LogReadFailed(string file, Exception reason);
}

/// <summary>The metric history cannot be read.</summary>
public sealed class HistoryUnavailableException(string reason, Exception inner) : Exception(reason, inner);
