using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;

namespace Jarvis.Monitoring.Problems;

/// <summary>Runs the threshold evaluation and the periodic checks of one cluster, and reconciles their alerts.</summary>
internal sealed class CheckRunner(
    AlertStore alerts,
    AlertReconciler alertReconciler,
    MonitorSettingsStore settings,
    EvaluationContextFactory contexts,
    ExpectedStorageStates expectedStates,
    GuestFileSystems fileSystems,
    CheckPacing pacing,
    FirstCheckTracker checkTracker,
    WorkerSupervisor supervisor,
    TimeProvider time
)
{
    public const string FrequentJob = "backup checks";
    public const string RoutineJob = "five-minute checks";
    public const string BackgroundJob = "half-hourly checks";
    public const string FileSystemsJob = "guest file systems";

    private static readonly TimeSpan MaxFileSystemWait = TimeSpan.FromSeconds(5);

    public async Task EvaluateThresholdsAsync(ClusterMonitorState state, CancellationToken cancellationToken)
    {
        await state.ThresholdsLock.WaitAsync(cancellationToken);
        try
        {
            await EvaluateThresholdsUnderLockAsync(state, cancellationToken);
        }
        finally
        {
            state.ThresholdsLock.Release();
        }
    }

    private async Task EvaluateThresholdsUnderLockAsync(ClusterMonitorState state, CancellationToken cancellationToken)
    {
        await ReadFileSystemsOnceAsync(state, cancellationToken);
        await expectedStates.RefreshAsync(state.Cluster, cancellationToken);
        var context = await contexts.CreateAsync(state, cancellationToken);
        var thresholds = await settings.ReadAsync(cancellationToken);
        if (state.Thresholds.Evaluate(state.Cluster.Current.View, thresholds, context) is { } conditions)
        {
            await alertReconciler.ReconcileAsync(
                state.Cluster.Key,
                ThresholdEvaluator.Kinds,
                ExcludeMaintenance(state, context, ThresholdBasis.AddTo(conditions, thresholds)),
                cancellationToken
            );
            checkTracker.Record(state.Cluster, CheckTier.Thresholds);
        }
    }

    /// <summary>Runs the slow tiers once, on the start allowance, so that existing problems are reported soon after a start.</summary>
    public async Task RunFirstChecksAsync(ClusterMonitorState state, CancellationToken cancellationToken)
    {
        if (state.FirstChecksStarted || !state.IsReachable)
        {
            return;
        }

        state.FirstChecksStarted = true;
        pacing.BeginFirstReads(state.Cluster);
        await supervisor.RunAsync(
            FrequentJob,
            state.Cluster.Key,
            token => RunChecksAsync(state, CheckTier.Frequent, token),
            cancellationToken
        );
        await supervisor.RunAsync(
            RoutineJob,
            state.Cluster.Key,
            token => RunChecksAsync(state, CheckTier.Routine, token),
            cancellationToken
        );
        await supervisor.RunAsync(
            BackgroundJob,
            state.Cluster.Key,
            token => RunChecksAsync(state, CheckTier.Background, token),
            cancellationToken
        );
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
        pacing.BeginFirstReads(state.Cluster);
        await Task.WhenAny(
            supervisor.RunAsync(
                FileSystemsJob,
                state.Cluster.Key,
                token => fileSystems.RefreshAsync(state.Cluster, token),
                cancellationToken
            ),
            Task.Delay(MaxFileSystemWait, time, cancellationToken)
        );
    }

    /// <summary>Runs a tier of the periodic checks, and throws their errors after storing the alerts of the others.</summary>
    public async Task RunChecksAsync(ClusterMonitorState state, CheckTier tier, CancellationToken cancellationToken)
    {
        // An unreachable cluster cannot be checked, so its alerts stay as they are.
        if (!state.IsReachable)
        {
            return;
        }

        // The routine and background tiers share their state.
        var (checks, checksLock) =
            tier is CheckTier.Frequent
                ? (state.FrequentChecks, state.FrequentChecksLock)
                : (state.Checks, state.ChecksLock);
        await checksLock.WaitAsync(cancellationToken);
        try
        {
            var errors = await checks.RunAsync(tier, await settings.ReadAsync(cancellationToken), cancellationToken);
            await expectedStates.RefreshAsync(state.Cluster, cancellationToken);
            await alertReconciler.ReconcileAsync(
                state.Cluster.Key,
                checks.Kinds,
                ExcludeMaintenance(state, await contexts.CreateAsync(state, cancellationToken), checks.Conditions),
                cancellationToken
            );
            if (errors.Count > 0)
            {
                throw new AggregateException(errors);
            }

            checkTracker.Record(state.Cluster, tier);
        }
        finally
        {
            checksLock.Release();
        }
    }

    /// <summary>
    /// Drops new conditions on targets in a maintenance window. Existing alerts stay until their condition clears.
    /// Also drops the conditions that an expected state of a storage explains.
    /// </summary>
    private List<AlertCondition> ExcludeMaintenance(
        ClusterMonitorState state,
        EvaluationContext context,
        IReadOnlyList<AlertCondition> conditions
    )
    {
        var active = alerts.Active.Where(a => a.Cluster == state.Cluster.Key).Select(a => a.Identity).ToHashSet();
        return
        [
            .. conditions
                .Where(w => !expectedStates.Explains(state.Cluster, w.Kind, w.Target))
                .Where(w =>
                    active.Contains(w.Identity) || active.Contains(new(w.Kind, w.Target)) || !context.Postpones(w)
                ),
        ];
    }
}
