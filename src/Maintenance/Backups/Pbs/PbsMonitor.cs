using System.Threading.Channels;
using Jarvis.Monitoring.Problems;

namespace Jarvis.Maintenance.Backups;

/// <summary>Refreshes every server periodically, and updates the alerts after each refresh.</summary>
internal sealed class PbsMonitor(PbsRegistry registry, MonitorSettingsStore settingsStore, AlertWorkerServices services)
    : AlertWorker(services, "backup server refresh")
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

    protected override IReadOnlySet<string> Kinds => PbsAlertConditions.Kinds;

    protected override IEnumerable<string> Clusters => [Alert.BackupServerCluster];

    protected override bool IsConfigured => !registry.IsEmpty;

    protected override Task WorkAsync(CancellationToken stoppingToken) =>
        Task.WhenAll(base.WorkAsync(stoppingToken), RunAlertLoopAsync(stoppingToken));

    private async Task RunAlertLoopAsync(CancellationToken stoppingToken)
    {
        await foreach (var _ in _changes.Reader.ReadAllAsync(stoppingToken))
        {
            await Supervisor.RunAsync("backup server alerts", UpdateAlertsAsync, stoppingToken);
        }
    }

    protected override Task TickAsync(CancellationToken cancellationToken)
    {
        var connections = registry.List();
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

        return Task.CompletedTask;
    }

    protected override async Task<IReadOnlyList<AlertCondition>?> EvaluateAsync(
        string cluster,
        IReadOnlyList<Alert> active,
        CancellationToken cancellationToken
    )
    {
        var settings = await settingsStore.ReadAsync(cancellationToken);
        var conditions = registry
            .List()
            .SelectMany(c => new PbsAlertConditions(c.State, active, settings).Evaluate())
            .DistinctBy(condition => condition.Key);
        return [.. conditions];
    }

    protected override Task<bool> IsMonitoredAsync(Alert alert, CancellationToken cancellationToken) =>
        Task.FromResult(registry.List().Any(server => alert.Target.Split('/')[1] == server.Settings.Key));
}
