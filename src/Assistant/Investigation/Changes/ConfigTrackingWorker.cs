using System.Runtime.CompilerServices;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;

namespace Jarvis.Assistant.Investigation;

/// <summary>Records configuration versions with the spare calls of the polling budget, and applies the retention.</summary>
internal sealed class ConfigTrackingWorker(
    LiveClusters clusters,
    ClusterClients clients,
    ChangeSourceReader reader,
    ConfigRecorder recorder,
    RebootRecorder reboots,
    ConfigVersionStore store,
    TimeProvider clock,
    WorkerSupervisor supervisor
) : PeriodicWorker(supervisor, "configuration history")
{
    /// <summary>Leaves the budget to the health checks after a start.</summary>
    [Limit("Time after a start of Jarvis before it reads configurations in the background")]
    public static readonly TimeSpan StartDelay = TimeSpan.FromMinutes(5);

    [Limit("Configurations per cluster that are read in the background every 30 seconds")]
    private const int MaxReadsPerTick = 10;

    /// <summary>Calls that stay free for health checks and node details.</summary>
    private const int ReservedCalls = 2;

    internal static readonly TimeSpan TickInterval = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan MaintenanceInterval = TimeSpan.FromHours(1);

    private readonly ConditionalWeakTable<LiveCluster, ConfigReadScheduler> _schedulers = [];
    private readonly long _startedAt = clock.GetTimestamp();
    private long _maintainedAt = clock.GetTimestamp();

    protected override TimeSpan Period => TickInterval;

    protected override async Task TickAsync(CancellationToken cancellationToken)
    {
        if (clock.GetElapsedTime(_startedAt) >= StartDelay)
        {
            await Task.WhenAll(clusters.All.Select(cluster => TrackAsync(cluster, cancellationToken)));
        }

        if (clock.GetElapsedTime(_maintainedAt) >= MaintenanceInterval)
        {
            _maintainedAt = clock.GetTimestamp();
            var seen = clusters.All.SelectMany(recorder.GetSeenVersions).ToList();
            await store.MaintainAsync(seen, clock.GetUtcNow(), cancellationToken);
        }
    }

    private async Task TrackAsync(LiveCluster cluster, CancellationToken cancellationToken)
    {
        if (
            cluster.Entry.Paused
            || cluster.Unfiltered.View.Header is { ObservedAt: null } or { UnreachableSince: not null }
            || clients.Find(cluster)?.Budget is not { } budget
        )
        {
            return;
        }

        budget.MarkAsBackground();
        await recorder.RecordBootsAsync(cluster, cancellationToken);
        if (HasSpareCalls())
        {
            await reboots.RecordNextAsync(cluster, cancellationToken);
        }

        var scheduler = _schedulers.GetValue(cluster, _ => new(cluster));
        if (HasSpareCalls() && scheduler.IsLogDue(clock.GetUtcNow()))
        {
            scheduler.AddLog(await reader.ReadLogAsync(cluster, cancellationToken), clock.GetUtcNow());
        }

        using var due = scheduler.TakeDue(cluster.Unfiltered, clock.GetUtcNow()).GetEnumerator();
        for (var reads = 0; reads < MaxReadsPerTick && HasSpareCalls() && due.MoveNext(); reads++)
        {
            await recorder.RecordAsync(cluster, due.Current, cancellationToken);
        }

        bool HasSpareCalls() => budget.GetSpareBackgroundCalls() >= ConfigRecorder.MaxCallsPerRecording + ReservedCalls;
    }
}
