using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Demo;

namespace Jarvis.Maintenance.Power;

/// <summary>Polls every UPS as often as NUT's own monitor does, and updates the alerts.</summary>
internal sealed class UpsMonitor(
    UpsRegistry registry,
    UpsPoller poller,
    DemoSimulator demo,
    UpsHistoryService history,
    IEnumerable<IPowerPlanSource> plans,
    AlertWorkerServices services
) : AlertWorker(services, "UPS monitoring")
{
    private readonly SemaphoreSlim _pollLock = new(1, 1);

    protected override TimeSpan Period => TimeSpan.FromSeconds(5);

    protected override TimeSpan FirstDelay => TimeSpan.Zero;

    protected override IReadOnlySet<string> Kinds => UpsConditions.Kinds;

    protected override IEnumerable<string> Clusters => [Alert.UpsCluster];

    protected override bool IsConfigured => registry.IsConfigured;

    /// <summary>Polls every UPS now.</summary>
    public async Task PollAsync(CancellationToken cancellationToken)
    {
        await _pollLock.WaitAsync(cancellationToken);
        try
        {
            await poller.PollAsync(cancellationToken);
            await UpdateAlertsAsync(cancellationToken);
        }
        finally
        {
            _pollLock.Release();
        }
    }

    public override void Dispose()
    {
        base.Dispose();
        _pollLock.Dispose();
    }

    protected override async Task WorkAsync(CancellationToken stoppingToken)
    {
        registry.Changed += OnChanged;
        demo.Changed += Wake;
        try
        {
            await base.WorkAsync(stoppingToken);
        }
        finally
        {
            registry.Changed -= OnChanged;
            demo.Changed -= Wake;
        }
    }

    protected override Task TickAsync(CancellationToken cancellationToken) => PollAsync(cancellationToken);

    protected override Task<IReadOnlyList<AlertCondition>?> EvaluateAsync(
        string cluster,
        IReadOnlyList<Alert> active,
        CancellationToken cancellationToken
    ) =>
        Task.FromResult<IReadOnlyList<AlertCondition>?>([
            .. registry.Entries.SelectMany(entry => CreateConditions(entry, active)),
        ]);

    protected override Task<bool> IsMonitoredAsync(Alert alert, CancellationToken cancellationToken) =>
        Task.FromResult(registry.Entries.Any(entry => entry.Status.Target == alert.Target));

    private IEnumerable<AlertCondition> CreateConditions(MonitoredUps ups, IReadOnlyList<Alert> active)
    {
        var isSilenceExpected = !ups.Status.HasContact && plans.Any(plan => plan.ExplainsSilence(ups.Status));
        var conditions = UpsConditions.Create(isSilenceExpected ? ups with { FailedPolls = 0 } : ups, active);
        var isHandled = ups.Status.State is UpsState.OnBattery && plans.Any(plan => plan.IsArmedFor(ups.Status));
        return isHandled ? conditions.Select(UpsConditions.AddPlanAdvice) : conditions;
    }

    private void OnChanged(UpsChange change)
    {
        if (change is { Previous: { } removed, Current: null })
        {
            history.Delete(removed.Key);
        }

        Wake();
    }
}
