using Jarvis.Server.Clusters.Queries.Checks;
using Jarvis.Server.Clusters.Queries.Guests;
using Jarvis.Server.Monitoring.Alerts;
using Jarvis.Server.Monitoring.Detection.Periodic;

namespace Jarvis.Server.Monitoring.Detection;

/// <summary>Runs the threshold evaluation and the periodic checks of one cluster, and reconciles their alerts.</summary>
internal sealed class CheckRunner(
    AlertStore alerts,
    AlertReconciler alertReconciler,
    MonitorSettingsStore settings,
    EvaluationContextFactory contexts,
    GuestFileSystems fileSystems,
    HealthDataReader healthData,
    FirstCheckTracker checkTracker,
    MonitorErrorHandler errors,
    TimeProvider time
)
{
    private static readonly TimeSpan MaxFileSystemWait = TimeSpan.FromSeconds(5);

    public async Task EvaluateThresholdsAsync(ClusterMonitorState state, CancellationToken cancellationToken)
    {
        await ReadFileSystemsOnceAsync(state, cancellationToken);
        var context = await contexts.CreateAsync(state, cancellationToken);
        if (
            state.Thresholds.Evaluate(
                state.Cluster.Current.View,
                await settings.ReadAsync(cancellationToken),
                context
            ) is
            { } conditions
        )
        {
            await alertReconciler.ReconcileAsync(
                state.Cluster.Key,
                ThresholdEvaluator.HandledKinds,
                ExcludeMaintenance(state, context, conditions),
                cancellationToken
            );
            checkTracker.Record(state.Cluster, CheckTier.Thresholds);
        }
    }

    /// <summary>Runs the slow tiers once, without pauses, so that existing problems are reported soon after a start.</summary>
    public async Task RunFirstChecksAsync(ClusterMonitorState state, CancellationToken cancellationToken)
    {
        if (state.FirstChecksStarted || !state.IsReachable)
        {
            return;
        }

        state.FirstChecksStarted = true;
        healthData.Pacing.BeginBurst(state.Cluster);
        await RunRoutineChecksAsync(state, cancellationToken);
        await RunBackgroundChecksAsync(state, cancellationToken);
    }

    /// <summary>
    /// Reads the file systems of VMs before thresholds are first evaluated, so that a full one is alerted as soon as a
    /// full container disk. Slow guest agents delay the other thresholds only briefly.
    /// </summary>
    private async Task ReadFileSystemsOnceAsync(ClusterMonitorState state, CancellationToken cancellationToken)
    {
        if (state.FirstFileSystemReadStarted || !state.IsReachable)
        {
            return;
        }

        state.FirstFileSystemReadStarted = true;
        healthData.Pacing.BeginBurst(state.Cluster);
        await Task.WhenAny(
            errors.RunGuardedAsync(
                "file systems",
                token => fileSystems.RefreshAsync(state.Cluster, token),
                cancellationToken
            ),
            Task.Delay(MaxFileSystemWait, time, cancellationToken)
        );
    }

    public Task RunRoutineChecksAsync(ClusterMonitorState state, CancellationToken cancellationToken) =>
        RunChecksAsync(state, CheckTier.Routine, state.Checks.RunRoutineAsync, cancellationToken);

    public async Task RunBackgroundChecksAsync(ClusterMonitorState state, CancellationToken cancellationToken)
    {
        var thresholds = await settings.ReadAsync(cancellationToken);
        await RunChecksAsync(
            state,
            CheckTier.Background,
            cancellationToken => state.Checks.RunBackgroundAsync(thresholds, cancellationToken),
            cancellationToken
        );
    }

    private async Task RunChecksAsync(
        ClusterMonitorState state,
        CheckTier tier,
        Func<CancellationToken, Task> runChecks,
        CancellationToken cancellationToken
    )
    {
        // An unreachable cluster cannot be checked, so its alerts stay as they are.
        if (!state.IsReachable)
        {
            return;
        }

        // The routine and background tiers share their state.
        await state.ChecksLock.WaitAsync(cancellationToken);
        try
        {
            await runChecks(cancellationToken);
            await alertReconciler.ReconcileAsync(
                state.Cluster.Key,
                PeriodicChecks.HandledKinds,
                ExcludeMaintenance(
                    state,
                    await contexts.CreateAsync(state, cancellationToken),
                    state.Checks.Conditions
                ),
                cancellationToken
            );
            checkTracker.Record(state.Cluster, tier);
        }
        finally
        {
            state.ChecksLock.Release();
        }
    }

    /// <summary>
    /// Drops new conditions on targets in a maintenance window. Existing alerts stay until their condition clears.
    /// </summary>
    private List<AlertCondition> ExcludeMaintenance(
        ClusterMonitorState state,
        EvaluationContext context,
        IReadOnlyList<AlertCondition> conditions
    )
    {
        var activeKeys = alerts
            .Active.Where(a => a.Cluster == state.Cluster.Key)
            .Select(a => (a.Kind, a.Target))
            .ToHashSet();
        return
        [
            .. conditions.Where(w => activeKeys.Contains(w.Key) || context.FindMaintenance(w.Target, w.Node) is null),
        ];
    }
}
