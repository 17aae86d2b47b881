using System.Threading.Channels;
using Jarvis.Server.Clusters.History;
using Jarvis.Server.Clusters.Queries.Backups;
using Jarvis.Server.Clusters.Queries.Checks;
using Jarvis.Server.Clusters.Queries.Guests;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Monitoring.Alerts;
using Jarvis.Server.Monitoring.Incidents;
using Jarvis.Server.Monitoring.Remediation;
using Jarvis.Server.Monitoring.Storage;
using Microsoft.Extensions.Options;

namespace Jarvis.Server.Monitoring.Detection;

/// <summary>
/// Evaluates every cluster periodically and raises alerts. Each tier of checks runs independently, and a failed
/// evaluation is made up for by the next one.
/// </summary>
internal sealed partial class ClusterMonitor(
    LiveClusters clusters,
    AlertStore alerts,
    IncidentStore incidents,
    AlertReconciler alertReconciler,
    MonitorSettingsStore settings,
    RemediationRuleStore rules,
    GuestStopAnalyzer stopAnalyzer,
    GuestAgentTracker agents,
    GuestFileSystems fileSystems,
    HealthDataReader healthData,
    FirstCheckTracker checkTracker,
    MetricHistory history,
    ClusterStateHistory stateHistory,
    IOptions<MonitoringOptions> options,
    TimeProvider time,
    ILogger<ClusterMonitor> log
) : BackgroundService
{
    private static readonly TimeSpan StatusInterval = TimeSpan.FromSeconds(12);
    private static readonly TimeSpan FirstChecksDelay = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan MaxFileSystemWait = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan ThresholdInterval = TimeSpan.FromSeconds(32);
    private static readonly TimeSpan RoutineInterval = TimeSpan.FromMinutes(5);
    private static readonly TimeSpan BackgroundInterval = TimeSpan.FromMinutes(30);
    private static readonly IReadOnlySet<string> UnreachableKindOnly = new HashSet<string>
    {
        AlertKinds.ClusterUnreachable,
    };
    private readonly Channel<bool> _wake = Channel.CreateBounded<bool>(
        new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropWrite, SingleReader = true }
    );
    private readonly Dictionary<LiveCluster, (ClusterMonitorState Eye, IDisposable Following)> _monitored = [];
    private readonly long _startedAt = time.GetTimestamp();
    private volatile IReadOnlyList<ClusterMonitorState> _states = [];
    private string? _storeError;

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        await Task.Yield();
        using var subscription = clusters.Subscribe(_ => Wake());
        await using var timer = time.CreateTimer(_ => Wake(), null, StatusInterval, StatusInterval);
        Wake();
        try
        {
            await Task.WhenAll(
                RunStatusLoopAsync(stoppingToken),
                RunTierAsync("first checks", FirstChecksDelay, RunFirstChecksAsync, stoppingToken),
                RunTierAsync("important", FirstChecksDelay, ThresholdInterval, EvaluateThresholdsAsync, stoppingToken),
                RunTierAsync(
                    "routine",
                    RoutineInterval,
                    (state, cancellationToken) =>
                        RunChecksAsync(state, CheckTier.Routine, state.Checks.RunRoutineAsync, cancellationToken),
                    stoppingToken
                ),
                RunTierAsync("background", BackgroundInterval, RunBackgroundChecksAsync, stoppingToken),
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
            foreach (var (state, clusterSubscription) in _monitored.Values)
            {
                clusterSubscription.Dispose();
                state.Dispose();
            }
        }
    }

    /// <summary>
    /// Returns when the cluster was last evaluated. Nodes and guests that were off at the first evaluation are assumed
    /// to be off intentionally.
    /// </summary>
    public DateTimeOffset? GetLastEvaluatedAt(LiveCluster cluster) =>
        _states.FirstOrDefault(e => e.Cluster == cluster)?.LastEvaluatedAt;

    /// <summary>The backups that the last check listed; null before the first one.</summary>
    public BackupInventory? GetBackups(LiveCluster cluster) =>
        _states.FirstOrDefault(e => e.Cluster == cluster)?.Checks.LastBackups;

    /// <summary>
    /// Whether the cluster's alerts reflect its current state, not only its state when the server last stopped.
    /// </summary>
    public bool IsSettled(string cluster) =>
        clusters.Find(cluster) is not { } live || _states.Any(e => e.Cluster == live && e.IsSettled);

    private void Wake() => _wake.Writer.TryWrite(true);

    /// <summary>
    /// Creates the evaluation context for the current time, including the active maintenance windows.
    /// </summary>
    private async Task<EvaluationContext> CreateContextAsync(
        ClusterMonitorState state,
        CancellationToken cancellationToken
    )
    {
        var (windows, now) = (await rules.GetWindowsOrCachedAsync(cancellationToken), time.GetUtcNow());
        return new(time.GetElapsedTime(_startedAt), now, (target, node) =>
            windows.FirstOrDefault(w => w.Covers(state.Cluster.Key, target, node, now))?.InWords
        );
    }

    private async Task RunStatusLoopAsync(CancellationToken stoppingToken)
    {
        await foreach (var _ in _wake.Reader.ReadAllAsync(stoppingToken))
        {
            await RunGuardedAsync("critical", EvaluateStatusAsync, stoppingToken);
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
                _states
                    .Where(e => !e.Cluster.Entry.Paused)
                    .Select(state =>
                        RunGuardedAsync(tier, cancellationToken => check(state, cancellationToken), stoppingToken)
                    )
            );
        }
    }

    private async Task RunCleanupLoopAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(BackgroundInterval, time);
        while (await timer.WaitForNextTickAsync(stoppingToken))
        {
            await RunGuardedAsync("background", CleanUpAsync, stoppingToken);
        }
    }

    /// <summary>Evaluates reachability, quorum, nodes and guests.</summary>
    private async Task EvaluateStatusAsync(CancellationToken cancellationToken)
    {
        var ready =
            await alerts.Entries.TryCatchUpAsync(cancellationToken)
            & await incidents.Entries.TryCatchUpAsync(cancellationToken);
        ReportStoreError(alerts.Error ?? incidents.Error);
        // Evaluating before the stored alerts are loaded would raise them again.
        if (!ready && _monitored.Count == 0)
        {
            return;
        }

        await SyncClustersAsync(cancellationToken);
        foreach (var state in _states.Where(e => !e.Cluster.Entry.Paused))
        {
            if (state.Evaluate(await CreateContextAsync(state, cancellationToken)) is not { } result)
            {
                continue;
            }

            await alertReconciler.ReconcileAsync(
                state.Cluster.Key,
                result.IsUnreachable ? UnreachableKindOnly : ClusterStateTracker.HandledKinds,
                result.Conditions,
                cancellationToken
            );
            state.IsSettled |= result.IsSettled;
            if (state.IsSettled)
            {
                checkTracker.Record(state.Cluster, CheckTier.Status);
            }
        }
    }

    /// <summary>Creates the state of added clusters and disposes that of removed ones.</summary>
    private async Task SyncClustersAsync(CancellationToken cancellationToken)
    {
        var current = clusters.All;
        if (_states.Select(e => e.Cluster).SequenceEqual(current))
        {
            return;
        }

        foreach (var removed in _monitored.Keys.Except(current).ToList())
        {
            _monitored.Remove(removed, out var old);
            old.Following.Dispose();
            old.Eye.Dispose();
            foreach (var alert in alerts.Active.Where(a => a.Cluster == removed.Key).ToList())
            {
                await alerts.ClearAsync(alert.Id, $"{removed.Entry.Name} is no longer monitored.", cancellationToken);
            }
        }

        foreach (var cluster in current)
        {
            if (_monitored.ContainsKey(cluster))
            {
                continue;
            }

            var activeAlerts = alerts.Active.Where(a => a.Cluster == cluster.Key).ToList();
            _monitored[cluster] = (
                new(
                    cluster,
                    new(activeAlerts),
                    new(cluster.Key, activeAlerts, vmid => fileSystems.GetUsage(cluster, vmid)),
                    new(cluster, activeAlerts, healthData, history, fileSystems, options.Value.SmartOfHardDisks, time),
                    stopAnalyzer,
                    Wake
                ),
                cluster.Subscribe(_ => Wake())
            );
        }

        _states = [.. current.Select(c => _monitored[c].Eye)];
    }

    /// <summary>
    /// Clears the alerts of clusters that were removed while the server was down, and applies retention.
    /// </summary>
    private async Task CleanUpAsync(CancellationToken cancellationToken)
    {
        // An empty list may mean that the clusters have not been loaded yet.
        if (clusters.All.Count > 0)
        {
            foreach (var alert in alerts.Active.Where(a => clusters.Find(a.Cluster) is null).ToList())
            {
                await alerts.ClearAsync(alert.Id, $"{alert.Cluster} is no longer monitored.", cancellationToken);
            }
        }

        await alerts.Entries.ApplyRetentionAsync(time.GetUtcNow(), cancellationToken);
        await incidents.Entries.ApplyRetentionAsync(time.GetUtcNow(), cancellationToken);
        await stateHistory.DeleteOlderThanAsync(
            time.GetUtcNow().AddDays(-options.Value.SnapshotDays),
            cancellationToken
        );
    }

    private async Task EvaluateThresholdsAsync(ClusterMonitorState state, CancellationToken cancellationToken)
    {
        await ReadFileSystemsOnceAsync(state, cancellationToken);
        var context = await CreateContextAsync(state, cancellationToken);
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
    private async Task RunFirstChecksAsync(ClusterMonitorState state, CancellationToken cancellationToken)
    {
        if (
            state.FirstChecksStarted
            || state.Cluster.Current.View.Header is { BlindSince: not null } or { ObservedAt: null }
        )
        {
            return;
        }

        state.FirstChecksStarted = true;
        healthData.Pacing.BeginBurst(state.Cluster);
        await RunChecksAsync(state, CheckTier.Routine, state.Checks.RunRoutineAsync, cancellationToken);
        await RunBackgroundChecksAsync(state, cancellationToken);
    }

    /// <summary>
    /// Reads the file systems of VMs before thresholds are first evaluated, so that a full one is alerted as soon as a
    /// full container disk. Slow guest agents delay the other thresholds only briefly.
    /// </summary>
    private async Task ReadFileSystemsOnceAsync(ClusterMonitorState state, CancellationToken cancellationToken)
    {
        if (
            state.FirstFileSystemReadStarted
            || state.Cluster.Current.View.Header is { BlindSince: not null } or { ObservedAt: null }
        )
        {
            return;
        }

        state.FirstFileSystemReadStarted = true;
        healthData.Pacing.BeginBurst(state.Cluster);
        await Task.WhenAny(
            RunGuardedAsync("file systems", token => fileSystems.RefreshAsync(state.Cluster, token), cancellationToken),
            Task.Delay(MaxFileSystemWait, time, cancellationToken)
        );
    }

    private async Task RunBackgroundChecksAsync(ClusterMonitorState state, CancellationToken cancellationToken)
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
        if (state.Cluster.Current.View.Header is { BlindSince: not null } or { ObservedAt: null })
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
                ExcludeMaintenance(state, await CreateContextAsync(state, cancellationToken), state.Checks.Conditions),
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

    private async Task RunGuardedAsync(
        string tier,
        Func<CancellationToken, Task> check,
        CancellationToken cancellationToken
    )
    {
        try
        {
            await check(cancellationToken);
        }
        catch (EventStoreUnavailableException e)
        {
            ReportStoreError(e.Message);
        }
        catch (Exception exception)
            when (exception is not OperationCanceledException || !cancellationToken.IsCancellationRequested)
        {
            LogFailed(exception, tier);
        }
    }

    private void ReportStoreError(string? error)
    {
        if (Interlocked.Exchange(ref _storeError, error) == error)
        {
            return;
        }

        if (error is null)
        {
            LogStoreRecovered();
        }
        else
        {
            LogStoreUnavailable(error);
        }
    }

    [LoggerMessage(
        Level = LogLevel.Critical,
        Message = "Alerts and fixes are suspended because the event store is unavailable: {Reason}"
    )]
    private partial void LogStoreUnavailable(string reason);

    [LoggerMessage(Level = LogLevel.Information, Message = "The alert and incident stores are available again")]
    private partial void LogStoreRecovered();

    [LoggerMessage(
        Level = LogLevel.Error,
        Message = "An evaluation of the {Tier} tier failed. The next one runs as scheduled."
    )]
    private partial void LogFailed(Exception bug, string tier);
}
