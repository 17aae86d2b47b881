using Jarvis.Server.Clusters.Queries.Guests;
using Jarvis.Server.Clusters.State;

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
    MonitorErrorHandler errors,
    TimeProvider time
) : BackgroundService
{
    private static readonly TimeSpan StatusInterval = TimeSpan.FromSeconds(12);
    private static readonly TimeSpan FirstChecksDelay = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan ThresholdInterval = TimeSpan.FromSeconds(32);
    private static readonly TimeSpan RoutineInterval = TimeSpan.FromMinutes(5);
    internal static readonly TimeSpan BackgroundInterval = TimeSpan.FromMinutes(30);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        await Task.Yield();
        using var subscription = clusters.Subscribe(_ => registry.RequestEvaluation());
        await using var timer = time.CreateTimer(
            _ => registry.RequestEvaluation(),
            null,
            StatusInterval,
            StatusInterval
        );
        registry.RequestEvaluation();
        try
        {
            await Task.WhenAll(
                RunStatusLoopAsync(stoppingToken),
                RunTierAsync("first checks", FirstChecksDelay, checks.RunFirstChecksAsync, stoppingToken),
                RunTierAsync(
                    "important",
                    FirstChecksDelay,
                    ThresholdInterval,
                    checks.EvaluateThresholdsAsync,
                    stoppingToken
                ),
                RunTierAsync("routine", RoutineInterval, checks.RunRoutineChecksAsync, stoppingToken),
                RunTierAsync("background", BackgroundInterval, checks.RunBackgroundChecksAsync, stoppingToken),
                RunTierAsync(
                    "agents",
                    RoutineInterval,
                    (state, cancellationToken) => agents.RefreshAsync(state.Cluster, cancellationToken),
                    stoppingToken
                ),
                RunTierAsync(
                    "file systems",
                    RoutineInterval,
                    (state, cancellationToken) => fileSystems.RefreshAsync(state.Cluster, cancellationToken),
                    stoppingToken
                ),
                RunCleanupLoopAsync(stoppingToken)
            );
        }
        finally
        {
            registry.Stop();
        }
    }

    private async Task RunStatusLoopAsync(CancellationToken stoppingToken)
    {
        await foreach (var _ in registry.EvaluationRequests.ReadAllAsync(stoppingToken))
        {
            await errors.RunGuardedAsync("critical", status.EvaluateAsync, stoppingToken);
        }
    }

    private Task RunTierAsync(
        string tier,
        TimeSpan interval,
        Func<ClusterMonitorState, CancellationToken, Task> check,
        CancellationToken stoppingToken
    ) => RunTierAsync(tier, interval, interval, check, stoppingToken);

    private async Task RunTierAsync(
        string tier,
        TimeSpan initialDelay,
        TimeSpan interval,
        Func<ClusterMonitorState, CancellationToken, Task> check,
        CancellationToken stoppingToken
    )
    {
        using var timer = new PeriodicTimer(initialDelay, time);
        while (await timer.WaitForNextTickAsync(stoppingToken))
        {
            if (timer.Period != interval)
            {
                timer.Period = interval;
            }

            // Clusters run in parallel, so a slow one does not delay the others.
            await Task.WhenAll(
                registry.Active.Select(state =>
                    errors.RunGuardedAsync(tier, cancellationToken => check(state, cancellationToken), stoppingToken)
                )
            );
        }
    }

    private async Task RunCleanupLoopAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(BackgroundInterval, time);
        while (await timer.WaitForNextTickAsync(stoppingToken))
        {
            await errors.RunGuardedAsync("background", cleanup.RunAsync, stoppingToken);
        }
    }
}
