using System.Collections.Concurrent;
using System.Data.Common;
using System.Runtime.CompilerServices;
using Jarvis.Server.Clusters.Registry;
using Jarvis.Server.Clusters.State;

namespace Jarvis.Server.Investigation.Changes;

/// <summary>Records configuration versions with the spare calls of the polling budget, and applies the retention.</summary>
internal sealed partial class ConfigTrackingWorker(
    LiveClusters clusters,
    ClusterClients clients,
    ChangeSourceReader reader,
    ConfigRecorder recorder,
    ConfigVersionStore store,
    TimeProvider clock,
    ILogger<ConfigTrackingWorker> logger
) : BackgroundService
{
    /// <summary>Leaves the budget to the health checks after a start.</summary>
    public static readonly TimeSpan StartDelay = TimeSpan.FromMinutes(5);

    private const int MaxReadsPerTick = 10;

    /// <summary>Calls that stay free for health checks and node details.</summary>
    private const int ReservedCalls = 2;

    internal static readonly TimeSpan TickInterval = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan MaintenanceInterval = TimeSpan.FromHours(1);

    private readonly ConditionalWeakTable<LiveCluster, ConfigReadScheduler> _schedulers = [];
    private readonly ConcurrentQueue<string> _removedClusters = new();

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        var known = clusters.All;
        using var subscription = clusters.Subscribe(current =>
        {
            foreach (var key in known.Select(c => c.Key).Except(current.Select(c => c.Key), StringComparer.Ordinal))
            {
                _removedClusters.Enqueue(key);
            }

            known = current;
        });

        var startedAt = clock.GetTimestamp();
        var maintainedAt = startedAt;
        using var timer = new PeriodicTimer(TickInterval, clock);
        while (await timer.WaitForNextTickAsync(stoppingToken))
        {
            try
            {
                await DeleteRemovedClustersAsync(stoppingToken);
                if (clock.GetElapsedTime(startedAt) >= StartDelay)
                {
                    await Task.WhenAll(clusters.All.Select(cluster => TrackAsync(cluster, stoppingToken)));
                }

                if (clock.GetElapsedTime(maintainedAt) >= MaintenanceInterval)
                {
                    maintainedAt = clock.GetTimestamp();
                    var seen = clusters.All.SelectMany(recorder.GetSeenVersions).ToList();
                    await store.MaintainAsync(seen, clock.GetUtcNow(), stoppingToken);
                }
            }
            catch (DbException exception)
            {
                // The storage health check reports an unavailable database.
                LogStorageUnavailable(exception.Message);
            }
            catch (Exception exception) when (!stoppingToken.IsCancellationRequested)
            {
                LogFailed(exception);
            }
        }
    }

    private async Task DeleteRemovedClustersAsync(CancellationToken cancellationToken)
    {
        while (_removedClusters.TryPeek(out var key))
        {
            await store.DeleteClusterAsync(key, cancellationToken);
            _removedClusters.TryDequeue(out _);
        }
    }

    private async Task TrackAsync(LiveCluster cluster, CancellationToken cancellationToken)
    {
        if (
            cluster.Entry.Paused
            || cluster.Unfiltered.View.Header is { ObservedAt: null } or { BlindSince: not null }
            || clients.Find(cluster)?.Budget is not { } budget
        )
        {
            return;
        }

        budget.MarkAsBackground();
        await recorder.RecordBootsAsync(cluster, cancellationToken);

        var scheduler = _schedulers.GetOrCreateValue(cluster);
        if (HasSpareCalls() && scheduler.IsLogDue(clock.GetUtcNow()))
        {
            scheduler.AddLog(await reader.ReadLogAsync(cluster, cancellationToken), clock.GetUtcNow());
        }

        using var due = scheduler.TakeDue(cluster.Unfiltered, clock.GetUtcNow()).GetEnumerator();
        for (var reads = 0; reads < MaxReadsPerTick && HasSpareCalls() && due.MoveNext(); reads++)
        {
            await recorder.RecordAsync(cluster, due.Current, cancellationToken);
        }

        bool HasSpareCalls() =>
            budget.GetSpareBackgroundCalls(cluster.Unfiltered.View.Nodes.Count)
            >= ConfigRecorder.MaxCallsPerRecording + ReservedCalls;
    }

    [LoggerMessage(Level = LogLevel.Debug, Message = "Cannot save configuration versions: {Reason}")]
    private partial void LogStorageUnavailable(string reason);

    [LoggerMessage(Level = LogLevel.Error, Message = "Configuration tracking failed and will be retried")]
    private partial void LogFailed(Exception exception);
}
