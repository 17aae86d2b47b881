using System.Threading.Channels;
using Jarvis.Server.Monitoring.Alerts;
using Jarvis.Server.Platform.Workers;

namespace Jarvis.Server.Backups.Pbs;

/// <summary>Refreshes every server periodically, and updates the alerts after each refresh.</summary>
internal sealed class PbsMonitor(
    PbsRegistry registry,
    AlertStore alerts,
    AlertReconciler reconciler,
    MonitorSettingsStore settingsStore,
    WorkerSupervisor supervisor
) : PeriodicWorker(supervisor, "backup server refresh")
{
    private readonly Channel<bool> _changes = Channel.CreateBounded<bool>(1);

    public override Task StartAsync(CancellationToken cancellationToken)
    {
        registry.Changed += () => _changes.Writer.TryWrite(true);
        registry.Changed += Wake;
        return base.StartAsync(cancellationToken);
    }

    protected override TimeSpan Period => TimeSpan.FromMinutes(5);

    protected override TimeSpan FirstDelay => TimeSpan.FromSeconds(30);

    protected override bool IsIdle => registry.IsEmpty && alerts.Error is null && !HasAlerts;

    private bool HasAlerts => alerts.Active.Any(a => a.Cluster == Alert.BackupServerCluster);

    protected override Task WorkAsync(CancellationToken stoppingToken) =>
        Task.WhenAll(base.WorkAsync(stoppingToken), RunAlertLoopAsync(stoppingToken));

    private async Task RunAlertLoopAsync(CancellationToken stoppingToken)
    {
        await foreach (var _ in _changes.Reader.ReadAllAsync(stoppingToken))
        {
            await Supervisor.RunAsync("backup server alerts", UpdateAlertsAsync, stoppingToken);
        }
    }

    protected override async Task TickAsync(CancellationToken cancellationToken)
    {
        var connections = await registry.ListAsync(cancellationToken);
        Supervisor.ForgetOtherSubjects(Job, connections.Select(connection => connection.Settings.Key));
        foreach (var connection in connections)
        {
            // Not awaited, so that a slow server does not delay the next refresh of the others.
            _ = Supervisor.RunAsync(Job, connection.Settings.Key, _ => connection.RefreshAsync(), cancellationToken);
        }

        // Clears the alerts of a server that is gone after a restart, such as the demo's.
        if (HasAlerts)
        {
            _changes.Writer.TryWrite(true);
        }
    }

    private async Task UpdateAlertsAsync(CancellationToken cancellationToken)
    {
        // Evaluating before the stored alerts are loaded would raise them again.
        if (!await alerts.Entries.TryCatchUpAsync(cancellationToken))
        {
            return;
        }

        var settings = await settingsStore.ReadAsync(cancellationToken);
        var active = alerts.Active.Where(a => a.Cluster == Alert.BackupServerCluster).ToList();
        var conditions = (await registry.ListAsync(cancellationToken))
            .SelectMany(c => new PbsAlertConditions(c.State, active, settings).Evaluate())
            .DistinctBy(condition => condition.Key);
        await reconciler.ReconcileAsync(
            Alert.BackupServerCluster,
            PbsAlertConditions.Kinds,
            [.. conditions],
            cancellationToken
        );
    }
}
