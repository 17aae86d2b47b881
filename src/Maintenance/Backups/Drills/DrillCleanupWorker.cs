using System.Collections.Concurrent;
using System.Data.Common;
using System.Threading.Channels;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;

namespace Jarvis.Maintenance.Backups;

/// <summary>
/// Retries the cleanup of drills that were interrupted or could not remove their guest. Has no timer
/// while there is nothing to do.
/// </summary>
internal sealed partial class DrillCleanupWorker(
    RestoreDrillStore store,
    LiveClusters clusters,
    DrillCleaner cleaner,
    DrillRecorder recorder,
    TimeProvider time,
    ILogger<DrillCleanupWorker> log,
    WorkerSupervisor supervisor
) : Worker(supervisor, "restore drill cleanup"), IHostedLifecycleService
{
    private static readonly TimeSpan MinRetryDelay = TimeSpan.FromSeconds(5);

    [Limit("Longest time between two attempts to remove the temporary guest")]
    private static readonly TimeSpan MaxRetryDelay = TimeSpan.FromMinutes(2);

    [Limit("Time after which you are notified of a temporary guest that cannot be removed")]
    private static readonly TimeSpan OverdueAfter = TimeSpan.FromMinutes(15);

    private readonly ConcurrentDictionary<string, StoredDrill> _pending = new(StringComparer.Ordinal);
    private readonly HashSet<string> _reportedOverdue = new(StringComparer.Ordinal);
    private readonly Channel<bool> _wakeUps = Channel.CreateBounded<bool>(1);
    private IReadOnlyList<LiveCluster> _knownClusters = [];
    private IDisposable? _subscription;
    private volatile bool _isLoaded;

    /// <summary>Whether the previous process's drills are loaded. Until then, a new drill would be taken for one.</summary>
    public bool IsLoaded => _isLoaded;

    /// <summary>Takes over a drill whose cleanup is pending. The caller must not change it afterwards.</summary>
    public void Enqueue(StoredDrill drill)
    {
        _pending[drill.Id] = drill;
        clusters.Find(drill.Cluster)?.TemporaryGuests.Hide(drill.TemporaryVmid);
        _wakeUps.Writer.TryWrite(true);
    }

    /// <summary>Runs before polling starts, so that a temporary guest is not published after a restart.</summary>
    public Task StartingAsync(CancellationToken cancellationToken)
    {
        _subscription = clusters.Subscribe(OnClustersChanged);
        _knownClusters = clusters.All;
        return TryLoadAsync(cancellationToken);
    }

    public Task StartedAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StoppingAsync(CancellationToken cancellationToken)
    {
        _subscription?.Dispose();
        return Task.CompletedTask;
    }

    public Task StoppedAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    protected override async Task WorkAsync(CancellationToken stoppingToken)
    {
        var delay = MinRetryDelay;
        while (true)
        {
            if (_isLoaded && _pending.IsEmpty)
            {
                await _wakeUps.Reader.ReadAsync(stoppingToken);
                delay = MinRetryDelay;
            }

            await TryLoadAsync(stoppingToken);
            foreach (var drill in _pending.Values)
            {
                await CleanUpAsync(drill, stoppingToken);
            }

            if (!_isLoaded || !_pending.IsEmpty)
            {
                await Task.Delay(delay, time, stoppingToken);
                delay = delay * 2 < MaxRetryDelay ? delay * 2 : MaxRetryDelay;
            }
        }
    }

    private async Task CleanUpAsync(StoredDrill drill, CancellationToken cancellationToken)
    {
        if (drill.Result is RestoreDrillResult.Running)
        {
            await recorder.FinishAsync(
                drill,
                new(RestoreDrillResult.Interrupted, "Jarvis stopped during the restore test.")
            );
        }

        await cleaner.CleanUpAsync(drill, cancellationToken);
        if (drill.Cleanup is not RestoreDrillCleanup.Pending)
        {
            _pending.TryRemove(drill.Id, out _);
            _reportedOverdue.Remove(drill.Id);
        }
        else if (time.GetUtcNow() - drill.FinishedAt > OverdueAfter && _reportedOverdue.Add(drill.Id))
        {
            recorder.Post(
                drill,
                "drill.cleanup-overdue",
                Severity.Warning,
                $"Cannot remove temporary guest {drill.TemporaryVmid} of the restore test of {drill.Name} "
                    + $"({drill.Vmid}). {drill.CleanupMessage}"
            );
        }
    }

    private async Task TryLoadAsync(CancellationToken cancellationToken)
    {
        if (_isLoaded)
        {
            return;
        }

        try
        {
            (await store.GetPendingAsync(cancellationToken)).ForEach(Enqueue);
            _isLoaded = true;
        }
        catch (DbException e)
        {
            LogStoreUnavailable(e.Message);
        }
    }

    private void OnClustersChanged(IReadOnlyList<LiveCluster> current)
    {
        foreach (var added in current.Except(_knownClusters))
        {
            foreach (var drill in _pending.Values.Where(drill => drill.Cluster == added.Key))
            {
                added.TemporaryGuests.Hide(drill.TemporaryVmid);
            }
        }

        _knownClusters = current;
    }

    // The database reports its own failure.
    [LoggerMessage(Level = LogLevel.Debug, Message = "Cannot access the stored restore tests: {Reason}")]
    private partial void LogStoreUnavailable(string reason);
}
