using Jarvis.Integrations.Clusters;
using Jarvis.Maintenance.Capacity;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Core;
using Jarvis.Platform.Demo;

namespace Jarvis.Server.Showcase;

/// <summary>
/// Gives the demo what a cluster has after some weeks: history, update checks and a power plan. It first deletes the runs
/// from before a restart, such as a shutdown that would wait for nodes that were never off.
/// </summary>
internal sealed class ShowcaseWorker(
    SceneService scenes,
    LiveClusters clusters,
    ClusterCleanup cleanup,
    DemoSimulator demo,
    MetricHistory history,
    StorageOutlookService outlook,
    DemoPowerPlan powerPlan,
    DemoUpdateChecker updates,
    MonitorStateRegistry monitorStates,
    CheckRunner checks,
    WorkerSupervisor supervisor
) : PeriodicWorker(supervisor, "demo showcase")
{
    /// <summary>Forecasts read two weeks.</summary>
    private static readonly TimeSpan HistoryRange = TimeSpan.FromDays(15);

    private LiveCluster? _reset;
    private LiveCluster? _withHistory;
    private LiveCluster? _withPlan;

    protected override bool ActsForUsers => true;

    protected override TimeSpan Period => TimeSpan.FromSeconds(3);

    protected override TimeSpan FirstDelay => TimeSpan.Zero;

    protected override bool IsIdle => demo.ShowcaseScenario is null;

    protected override async Task WorkAsync(CancellationToken stoppingToken)
    {
        using var subscription = clusters.Subscribe(_ => Wake());
        // The history takes too long for the server's start to wait.
        await Task.Yield();
        await base.WorkAsync(stoppingToken);
    }

    protected override async Task TickAsync(CancellationToken cancellationToken)
    {
        if (scenes.Cluster is not { Entry.Paused: false } cluster)
        {
            return;
        }

        if (_reset != cluster)
        {
            await cleanup.ResetDemoAsync(cluster.Key);
            _reset = cluster;
        }

        if (
            _withHistory != cluster
            && await history.ImportAsync(cluster.Key, HistoryRange, ReadUsage, cancellationToken)
        )
        {
            _withHistory = cluster;
            outlook.Invalidate(cluster);
        }

        if (_withPlan != cluster && await powerPlan.EnsureStoredAsync(cancellationToken) is not null)
        {
            _withPlan = cluster;
        }

        if (TargetResolver.GetReadProblem(cluster) is not null)
        {
            return;
        }

        await scenes.AdvanceAsync(cluster, cancellationToken);
        await updates.CheckAsync(cluster, cancellationToken);

        // At the usual interval, a visitor would wait a minute for the alert, and half a minute for its end.
        if (scenes.AwaitsThreshold && monitorStates.FindObserved(cluster.Key) is { } state)
        {
            await checks.EvaluateThresholdsAsync(state, cancellationToken);
        }
    }

    private IEnumerable<HistoryPoint> ReadUsage(DateTimeOffset at) =>
        demo.ReadUsage(at)
            .Select(row =>
            {
                return new HistoryPoint(row.Target, Get(0), Get(1), Get(2), Get(3), Get(4), Get(5), Get(6));

                double? Get(int index) => index < row.Values.Length ? row.Values[index] : null;
            });
}
