using Jarvis.Server.Clusters.Queries.Guests;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Monitoring.Checks;
using Jarvis.Server.Platform.Workers;

namespace Jarvis.Server.Monitoring.Detection;

/// <summary>
/// Schedules the evaluations of every cluster. Each tier of checks runs independently, and a failed evaluation is made
/// up for by the next one.
/// </summary>
internal sealed class ClusterMonitor(
    LiveClusters clusters,
    MonitorStateRegistry registry,
    StatusEvaluator status,
    CheckRunner checks,
    MonitorCleanup cleanup,
    GuestAgentTracker agents,
    GuestFileSystems fileSystems,
    WorkerSupervisor supervisor
) : Worker(supervisor, "guest and node status")
{
    private static readonly TimeSpan StatusInterval = TimeSpan.FromSeconds(12);
    private static readonly TimeSpan FirstChecksDelay = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan ThresholdInterval = TimeSpan.FromSeconds(32);

    protected override async Task WorkAsync(CancellationToken stoppingToken)
    {
        using var subscription = clusters.Subscribe(_ => registry.RequestEvaluation());
        await using var timer = Supervisor.Clock.CreateTimer(
            _ => registry.RequestEvaluation(),
            null,
            StatusInterval,
            StatusInterval
        );
        registry.RequestEvaluation();
        var routine = PeriodicChecks.RoutineInterval;
        var background = PeriodicChecks.BackgroundInterval;
        try
        {
            await Task.WhenAll(
                RunStatusLoopAsync(stoppingToken),
                RunTierAsync("first checks", FirstChecksDelay, ForEachCluster(checks.RunFirstChecksAsync)),
                RunTierAsync(
                    "thresholds",
                    ThresholdInterval,
                    ForEachCluster(checks.EvaluateThresholdsAsync),
                    FirstChecksDelay
                ),
                RunTierAsync(
                    CheckRunner.RoutineJob,
                    routine,
                    ForEachCluster((state, token) => checks.RunChecksAsync(state, CheckTier.Routine, token))
                ),
                RunTierAsync(
                    CheckRunner.BackgroundJob,
                    background,
                    ForEachCluster((state, token) => checks.RunChecksAsync(state, CheckTier.Background, token))
                ),
                RunTierAsync(
                    "guest agents",
                    routine,
                    ForEachCluster((state, token) => agents.RefreshAsync(state.Cluster, token))
                ),
                RunTierAsync(
                    CheckRunner.FileSystemsJob,
                    routine,
                    ForEachCluster((state, token) => fileSystems.RefreshAsync(state.Cluster, token))
                ),
                RunTierAsync("alert retention", background, cleanup.RunAsync)
            );
        }
        finally
        {
            registry.Stop();
        }

        async Task RunTierAsync(
            string job,
            TimeSpan period,
            Func<CancellationToken, Task> tick,
            TimeSpan? firstDelay = null
        )
        {
            using var tier = new MonitorTier(Supervisor, job, firstDelay ?? period, period, tick);
            await tier.RunAsync(stoppingToken);
        }
    }

    private async Task RunStatusLoopAsync(CancellationToken stoppingToken)
    {
        await foreach (var _ in registry.EvaluationRequests.ReadAllAsync(stoppingToken))
        {
            await RunStepAsync(status.EvaluateAsync, stoppingToken);
        }
    }

    // Clusters run in parallel, so a slow one does not delay the others.
    private Func<CancellationToken, Task> ForEachCluster(Func<ClusterMonitorState, CancellationToken, Task> check) =>
        token => Task.WhenAll(registry.Active.Select(async state => await check(state, token)));

    private sealed class MonitorTier(
        WorkerSupervisor supervisor,
        string job,
        TimeSpan firstDelay,
        TimeSpan period,
        Func<CancellationToken, Task> tick
    ) : PeriodicWorker(supervisor, job)
    {
        protected override TimeSpan Period => period;

        protected override TimeSpan FirstDelay => firstDelay;

        // Repeating all checks every minute for one that fails would use up the call budget.
        protected override TimeSpan RetryDelay => period;

        public Task RunAsync(CancellationToken stoppingToken) => WorkAsync(stoppingToken);

        protected override Task TickAsync(CancellationToken cancellationToken) => tick(cancellationToken);
    }
}
