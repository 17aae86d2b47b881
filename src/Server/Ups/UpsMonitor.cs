using Jarvis.Server.Demo;
using Jarvis.Server.Monitoring.Alerts;
using Jarvis.Server.Platform.Workers;

namespace Jarvis.Server.Ups;

/// <summary>Polls every UPS as often as NUT's own monitor does, and updates the alerts.</summary>
internal sealed class UpsMonitor(
    UpsRegistry registry,
    UpsPoller poller,
    DemoSimulator demo,
    UpsHistoryService history,
    AlertStore alerts,
    AlertReconciler reconciler,
    WorkerSupervisor supervisor
) : PeriodicWorker(supervisor, "UPS monitoring")
{
    private readonly SemaphoreSlim _pollLock = new(1, 1);

    protected override TimeSpan Period => TimeSpan.FromSeconds(5);

    protected override TimeSpan FirstDelay => TimeSpan.Zero;

    protected override bool IsIdle => !registry.IsConfigured && alerts.Error is null && ListAlerts().Count == 0;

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

    private void OnChanged(UpsChange change)
    {
        if (change is { Previous: { } removed, Current: null })
        {
            history.Delete(removed.Key);
        }

        Wake();
    }

    private async Task UpdateAlertsAsync(CancellationToken cancellationToken)
    {
        // Evaluating before the stored alerts are loaded would raise them again.
        if (!await alerts.Entries.TryCatchUpAsync(cancellationToken))
        {
            return;
        }

        var active = ListAlerts();
        await reconciler.ReconcileAsync(
            Alert.UpsCluster,
            UpsConditions.Kinds,
            [.. registry.Entries.SelectMany(entry => UpsConditions.Create(entry, active))],
            cancellationToken
        );
    }

    private List<Alert> ListAlerts() => [.. alerts.Active.Where(alert => alert.Cluster == Alert.UpsCluster)];
}
