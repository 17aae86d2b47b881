using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;

namespace Jarvis.Monitoring.Problems;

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

    [Limit("Time after a start, or after a cluster is added, at which all checks run once")]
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
                RunForEachClusterAsync("first checks", FirstChecksDelay, checks.RunFirstChecksAsync),
                RunForEachClusterAsync(
                    "thresholds",
                    ThresholdInterval,
                    checks.EvaluateThresholdsAsync,
                    FirstChecksDelay
                ),
                RunForEachClusterAsync(
                    CheckRunner.FrequentJob,
                    PeriodicChecks.FrequentInterval,
                    (state, token) =>
                        state.FirstChecksStarted
                            ? checks.RunChecksAsync(state, CheckTier.Frequent, token)
                            : Task.CompletedTask,
                    FirstChecksDelay + PeriodicChecks.FrequentInterval
                ),
                RunForEachClusterAsync(CheckRunner.RoutineJob, routine, (state, token) =>
                    checks.RunChecksAsync(state, CheckTier.Routine, token)
                ),
                RunForEachClusterAsync(CheckRunner.BackgroundJob, background, (state, token) =>
                    checks.RunChecksAsync(state, CheckTier.Background, token)
                ),
                RunForEachClusterAsync("guest agents", routine, (state, token) =>
                    agents.RefreshAsync(state.Cluster, token)
                ),
                RunForEachClusterAsync(CheckRunner.FileSystemsJob, routine, (state, token) =>
                    fileSystems.RefreshAsync(state.Cluster, token)
                ),
                RunTierAsync("alert retention", background, cleanup.RunAsync)
            );
        }
        finally
        {
            registry.Stop();
        }

        // Clusters run in parallel, so a slow one does not delay the others.
        Task RunForEachClusterAsync(
            string job,
            TimeSpan period,
            Func<ClusterMonitorState, CancellationToken, Task> check,
            TimeSpan? firstDelay = null
        ) =>
            RunTierAsync(
                job,
                period,
                tickToken =>
                {
                    var states = registry.Active.ToList();
                    Supervisor.ForgetOtherSubjects(job, states.Select(state => state.Cluster.Key));
                    return Task.WhenAll(
                        states.Select(state =>
                            Supervisor.RunAsync(job, state.Cluster.Key, token => check(state, token), tickToken)
                        )
                    );
                },
                firstDelay
            );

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
