using System.Data.Common;
using System.Threading.Channels;
using Jarvis.Server.Monitoring.Alerts;
using Jarvis.Server.Monitoring.Storage;

namespace Jarvis.Server.Backups.Pbs;

/// <summary>Refreshes every server periodically, and updates the alerts after each refresh.</summary>
internal sealed partial class PbsMonitor(
    PbsRegistry registry,
    AlertStore alerts,
    AlertReconciler reconciler,
    MonitorSettingsStore settingsStore,
    TimeProvider time,
    ILogger<PbsMonitor> log
) : BackgroundService
{
    private static readonly TimeSpan FirstRefreshDelay = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan RefreshInterval = TimeSpan.FromMinutes(5);
    private readonly Channel<bool> _changes = Channel.CreateBounded<bool>(1);

    public override Task StartAsync(CancellationToken cancellationToken)
    {
        registry.Changed += () => _changes.Writer.TryWrite(true);
        return base.StartAsync(cancellationToken);
    }

    protected override Task ExecuteAsync(CancellationToken stoppingToken) =>
        Task.WhenAll(RunRefreshLoopAsync(stoppingToken), RunAlertLoopAsync(stoppingToken));

    private async Task RunRefreshLoopAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(FirstRefreshDelay, time);
        while (await timer.WaitForNextTickAsync(stoppingToken))
        {
            if (timer.Period != RefreshInterval)
            {
                timer.Period = RefreshInterval;
            }

            await RunGuardedAsync(StartRefreshesAsync, stoppingToken);
        }
    }

    private async Task RunAlertLoopAsync(CancellationToken stoppingToken)
    {
        await foreach (var _ in _changes.Reader.ReadAllAsync(stoppingToken))
        {
            await RunGuardedAsync(UpdateAlertsAsync, stoppingToken);
        }
    }

    private async Task StartRefreshesAsync(CancellationToken cancellationToken)
    {
        foreach (var connection in await registry.ListAsync(cancellationToken))
        {
            // Not awaited, so that a slow server does not delay the next refresh of the others.
            _ = RunGuardedAsync(_ => connection.RefreshAsync(), cancellationToken);
        }

        // Clears the alerts of a server that is gone after a restart, such as the demo's.
        if (alerts.Active.Any(a => a.Cluster == Alert.BackupServerCluster))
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
            .SelectMany(c => new PbsAlertConditions(c.State, c.Settings.MayBeOffline, active, settings).Evaluate())
            .DistinctBy(condition => condition.Key);
        await reconciler.ReconcileAsync(
            Alert.BackupServerCluster,
            PbsAlertConditions.Kinds,
            [.. conditions],
            cancellationToken
        );
    }

    private async Task RunGuardedAsync(Func<CancellationToken, Task> step, CancellationToken stoppingToken)
    {
        try
        {
            await step(stoppingToken);
        }
        catch (Exception e) when (e is DbException or EventStoreUnavailableException)
        {
            // The stores report their own failures, and the next refresh retries.
        }
        catch (Exception e) when (!stoppingToken.IsCancellationRequested)
        {
            LogFailed(e);
        }
    }

    [LoggerMessage(Level = LogLevel.Error, Message = "Could not check the backup servers; will retry")]
    private partial void LogFailed(Exception failure);
}
