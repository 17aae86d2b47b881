using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;

namespace Jarvis.Monitoring.Problems;

/// <summary>Starts the checks that are due, evaluates their alerts and saves their history.</summary>
internal sealed class ServiceCheckWorker(
    ServiceCheckRegistry registry,
    ServiceCheckRunner runner,
    ServiceCheckAlerter alerter,
    ServiceCheckHistoryStore history,
    LiveClusters clusters,
    MonitorStateRegistry monitorStates,
    TimeProvider time,
    AlertWorkerServices services
) : AlertWorker(services, "service checks")
{
    private const int MaxConcurrentNetworkChecks = 256;

    /// <summary>Leaves one of a node's four SSH channels for tools.</summary>
    [Limit("Service checks that run inside guests at a time")]
    private const int MaxConcurrentGuestChecks = 3;

    /// <summary>Spreads the first runs after a start, and with them all later runs.</summary>
    private const int MaxFirstRunsPerTick = 100;
    private static readonly TimeSpan TickInterval = TimeSpan.FromSeconds(5);

    [Limit("Longest time between two runs of a service check that does not pass")]
    private static readonly TimeSpan MaxRetryInterval = TimeSpan.FromMinutes(1);
    private readonly SemaphoreSlim _networkSlots = new(MaxConcurrentNetworkChecks);
    private readonly SemaphoreSlim _guestSlots = new(MaxConcurrentGuestChecks);
    private readonly HashSet<LiveCluster> _seededDemos = [];
    private readonly List<Task> _runs = [];

    protected override bool ActsForUsers => true;

    protected override TimeSpan Period => TickInterval;

    protected override IReadOnlySet<string> Kinds => ServiceCheckConditions.Kinds;

    protected override IEnumerable<string> Clusters => monitorStates.Active.Select(state => state.Cluster.Key);

    protected override bool IsConfigured =>
        !registry.IsEmpty || clusters.All.Any(c => c.Entry.Origin is ClusterOrigin.Demo);

    protected override async Task WorkAsync(CancellationToken stoppingToken)
    {
        using var subscription = clusters.Subscribe(_ => Wake());
        registry.Saved += Wake;
        try
        {
            await base.WorkAsync(stoppingToken);
        }
        finally
        {
            await Task.WhenAll(_runs).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            await RunStepAsync(history.FlushAsync, CancellationToken.None);
        }
    }

    protected override async Task TickAsync(CancellationToken cancellationToken)
    {
        await SeedDemoAsync(cancellationToken);
        _runs.RemoveAll(run => run.IsCompleted);
        List<TrackedCheck> checks = [];
        foreach (var cluster in Clusters)
        {
            checks.AddRange(await ListEnabledAsync(cluster, cancellationToken));
        }

        Supervisor.ForgetOtherSubjects(Job, checks.Select(GetSubject));
        StartDueChecks(checks, cancellationToken);
        await UpdateAlertsAsync(cancellationToken);
        await history.FlushIfDueAsync(cancellationToken);
    }

    protected override async Task<IReadOnlyList<AlertCondition>?> EvaluateAsync(
        string cluster,
        IReadOnlyList<Alert> active,
        CancellationToken cancellationToken
    )
    {
        var checks = await ListEnabledAsync(cluster, cancellationToken);
        var isUnused = checks.Count == 0 && !active.Any(alert => Kinds.Contains(alert.Kind));
        return isUnused || monitorStates.FindObserved(cluster) is not { } state
            ? null
            : await alerter.EvaluateAsync(state, checks, active, cancellationToken);
    }

    protected override async Task<bool> IsMonitoredAsync(Alert alert, CancellationToken cancellationToken) =>
        (await ListEnabledAsync(alert.Cluster, cancellationToken)).Exists(check =>
            ServiceCheckConditions.IsAbout(alert, check.Definition)
        );

    private async Task<List<TrackedCheck>> ListEnabledAsync(string cluster, CancellationToken cancellationToken) =>
        [
            .. (await registry.GetAllAsync(cancellationToken)).Values.Where(c =>
                c.Settings.Enabled && c.Definition.Cluster == cluster
            ),
        ];

    private async Task SeedDemoAsync(CancellationToken cancellationToken)
    {
        foreach (var cluster in clusters.All)
        {
            if (
                cluster is { Entry.Origin: ClusterOrigin.Demo, Current.View.Header.ObservedAt: not null }
                && _seededDemos.Add(cluster)
            )
            {
                await DemoServiceChecks.AddAsync(registry, cluster, cancellationToken);
            }
        }
    }

    private void StartDueChecks(List<TrackedCheck> checks, CancellationToken cancellationToken)
    {
        var now = time.GetTimestamp();
        var firstRuns = 0;
        foreach (var check in checks.Where(c => c.ScheduledRun.IsCompleted))
        {
            var isDue = check.StartedAt is { } startedAt
                ? TickSchedule.IsDue(time.GetElapsedTime(startedAt, now), GetInterval(check), TickInterval)
                : firstRuns++ < MaxFirstRunsPerTick;
            if (isDue)
            {
                check.StartedAt = now;
                check.ScheduledRun = Supervisor.RunAsync(
                    Job,
                    GetSubject(check),
                    token => RunAsync(check, token),
                    cancellationToken
                );
                _runs.Add(check.ScheduledRun);
            }
        }
    }

    private static string GetSubject(TrackedCheck check) => $"check {check.Definition.Id}";

    // A check that does not pass is retried sooner, so that a long interval delays neither the alert nor its end.
    private static TimeSpan GetInterval(TrackedCheck check)
    {
        var interval = TimeSpan.FromSeconds(check.Settings.IntervalSeconds);
        return interval > MaxRetryInterval && check.State.Last?.Status is not ServiceCheckStatus.Passing
            ? MaxRetryInterval
            : interval;
    }

    private async Task RunAsync(TrackedCheck check, CancellationToken cancellationToken)
    {
        var slots = check.Settings.RunsInGuest() ? _guestSlots : _networkSlots;
        await slots.WaitAsync(cancellationToken);
        try
        {
            // The check may have been edited or deleted while it waited.
            if ((await registry.GetAllAsync(cancellationToken)).GetValueOrDefault(check.Definition.Id) == check)
            {
                await runner.RunCheckAsync(check, probeIfStopped: false, cancellationToken);
            }
        }
        finally
        {
            slots.Release();
        }
    }
}
