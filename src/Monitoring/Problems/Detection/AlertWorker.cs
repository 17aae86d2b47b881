using Jarvis.Platform.Core;

namespace Jarvis.Monitoring.Problems;

/// <summary>The dependencies of every <see cref="AlertWorker"/>.</summary>
internal sealed record AlertWorkerServices(AlertStore Alerts, AlertReconciler Reconciler, WorkerSupervisor Supervisor);

/// <summary>
/// The alert loop of a feature that has its own data and its own pace, such as a UPS. A check that queries Proxmox
/// implements <see cref="IAlertCheck"/> instead. Call <see cref="PeriodicWorker.Wake"/> when the feature is
/// configured.
/// </summary>
internal abstract class AlertWorker(AlertWorkerServices services, string job) : PeriodicWorker(services.Supervisor, job)
{
    /// <summary>The kinds of alerts that this worker raises and clears.</summary>
    protected abstract IReadOnlySet<string> Kinds { get; }

    /// <summary>The keys of the clusters to evaluate. The alerts of other clusters stay as they are.</summary>
    protected abstract IEnumerable<string> Clusters { get; }

    /// <summary>Whether there is anything to monitor. If not, the worker stops its timer once its alerts are cleared.</summary>
    protected abstract bool IsConfigured { get; }

    protected bool HasAlerts => services.Alerts.Active.Any(alert => Kinds.Contains(alert.Kind));

    protected sealed override bool IsIdle => !IsConfigured && services.Alerts.Error is null && !HasAlerts;

    /// <summary>
    /// Returns all current problems of the worker's kinds in a cluster; its other alerts there are cleared. Returns null
    /// to leave the alerts as they are.
    /// </summary>
    /// <param name="cluster">One of <see cref="Clusters"/>.</param>
    /// <param name="active">The cluster's active alerts, of all kinds.</param>
    /// <param name="cancellationToken">Cancels the evaluation.</param>
    protected abstract Task<IReadOnlyList<AlertCondition>?> EvaluateAsync(
        string cluster,
        IReadOnlyList<Alert> active,
        CancellationToken cancellationToken
    );

    /// <summary>Whether the subject of an alert is still monitored. If not, the alert ends without a recovery.</summary>
    protected virtual Task<bool> IsMonitoredAsync(Alert alert, CancellationToken cancellationToken) =>
        Task.FromResult(true);

    /// <summary>Override this to refresh the feature's data before <see cref="UpdateAlertsAsync"/>.</summary>
    protected override Task TickAsync(CancellationToken cancellationToken) => UpdateAlertsAsync(cancellationToken);

    /// <summary>Evaluates all clusters in parallel. A failure in one is thrown after the others have been updated.</summary>
    protected async Task UpdateAlertsAsync(CancellationToken cancellationToken)
    {
        // Evaluating before the stored alerts are loaded would raise them again. After that, only the event log is needed.
        if (services.Alerts.Error is null || await services.Alerts.Entries.TryCatchUpAsync(cancellationToken))
        {
            await Task.WhenAll(Clusters.Select(cluster => UpdateClusterAsync(cluster, cancellationToken)));
        }
    }

    private async Task UpdateClusterAsync(string cluster, CancellationToken cancellationToken)
    {
        var active = services.Alerts.Active.Where(alert => alert.Cluster == cluster).ToList();
        if (await EvaluateAsync(cluster, active, cancellationToken) is { } conditions)
        {
            var current = conditions.Select(condition => condition.Identity).ToHashSet();
            foreach (var ended in active.Where(a => Kinds.Contains(a.Kind) && !current.Contains(a.Identity)))
            {
                if (!await IsMonitoredAsync(ended, cancellationToken))
                {
                    await services.Alerts.CloseAsync(ended, CloseReasons.Unmonitored, cancellationToken);
                }
            }

            await services.Reconciler.ReconcileAsync(cluster, Kinds, conditions, cancellationToken);
        }
    }
}
