using Jarvis.Server.Backups.Coverage;
using Jarvis.Server.Backups.Evaluation;
using Jarvis.Server.Backups.Inventory;
using Jarvis.Server.Clusters.KnownErrors;
using Jarvis.Server.Clusters.Queries.Checks;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Monitoring.Alerts;
using Jarvis.Server.Monitoring.Checks;
using Jarvis.Server.Monitoring.Detection;
using Jarvis.Server.Monitoring.HealthChecks;

namespace Jarvis.Server.Backups.Alerts;

/// <summary>Keeps the evaluator's sources current, and reports its verdicts as alerts.</summary>
[AlertKind(AlertKinds.BackupFailed, "has a failed backup")]
[AlertKind(AlertKinds.BackupOverdue, "has an overdue backup")]
[AlertKind(BackupDamageCheck.VerificationKind, "has a damaged backup")]
[AlertKind(BackupDamageCheck.KeyKind, "has backups whose encryption key is missing")]
internal sealed class BackupAlertCheck(
    BackupTaskHistory history,
    BackupStatusReader statusReader,
    CoverageSourceReader sourceReader,
    BackupEvaluatorFactory evaluators,
    MonitoredBackups monitored,
    DatastoreDamageLinker damageLinker,
    ErrorExplainer explainer,
    AlertStore alerts,
    HealthScanWorker healthScans,
    CheckPacing pacing,
    TimeProvider time
) : IAlertCheck
{
    /// <summary>A listing is expensive, and a script can end one backup task after another.</summary>
    private static readonly TimeSpan MinListingInterval = TimeSpan.FromMinutes(2);

    /// <summary>Backups also age, and backup servers also report news, while nothing happens in the cluster.</summary>
    private static readonly TimeSpan MaxEvaluationInterval = TimeSpan.FromMinutes(1);

    /// <summary>Long enough for a read that does not have to wait for the call budget.</summary>
    private static readonly TimeSpan MaxHistoryWait = TimeSpan.FromSeconds(5);

    private Task? _historyRead;
    private bool _isWaitingForLogs;
    private Task? _listing;
    private long? _listedAt;
    private long _evaluatedAt;
    private BackupStatus? _evaluatedStatus;
    private IReadOnlyList<BackupRun> _evaluatedRuns = [];
    private List<Alert> _evaluatedDamage = [];

    public TimeSpan Interval => PeriodicChecks.FrequentInterval;

    public async Task<IReadOnlyList<AlertCondition>?> EvaluateAsync(
        AlertCheckContext context,
        CancellationToken cancellationToken
    )
    {
        var cluster = context.Cluster;
        await RefreshHistoryAsync(context, cancellationToken);
        await RefreshListingAsync(context, cancellationToken);
        _isWaitingForLogs = _historyRead is { IsCompleted: false } && history.HasUnreadLogs(cluster);
        if (_isWaitingForLogs)
        {
            // An unread log can show that a failure has been made up for, or that it affects more guests.
            return null;
        }

        var status = statusReader.GetLatest(cluster);
        var runs = history.GetRuns(cluster);
        var damage = damageLinker.ListDatastoreAlerts();
        var isUnchanged =
            ReferenceEquals(status, _evaluatedStatus)
            && runs.SequenceEqual(_evaluatedRuns, ReferenceEqualityComparer.Instance)
            && damage.SequenceEqual(_evaluatedDamage, ReferenceEqualityComparer.Instance)
            && time.GetElapsedTime(_evaluatedAt) < MaxEvaluationInterval;
        if (isUnchanged || await sourceReader.GetLatestAsync(cluster, cancellationToken) is not { } sources)
        {
            return null;
        }

        var evaluator = await evaluators.CreateAsync(
            cluster,
            sources,
            context.Settings,
            context.Previous,
            cancellationToken
        );
        var view = cluster.Current.View;
        var verdicts = evaluator.EvaluateAll(view);
        monitored.Update(cluster, sources.Status, verdicts);
        await ResolveFindingsAsync(cluster, verdicts, cancellationToken);
        _evaluatedStatus = status;
        _evaluatedRuns = runs;
        _evaluatedDamage = damage;
        _evaluatedAt = time.GetTimestamp();
        var builder = new BackupAlertBuilder(
            view,
            context.Previous,
            GetOfflineStorages(cluster),
            explainer.CreateOffer,
            evaluator.Attempts.FindJobName
        );
        var conditions = builder.Build(
            verdicts,
            evaluator.Attempts.FindFailedJobs(verdicts.Select(verdict => verdict.Failure).OfType<BackupAttempt>()),
            monitored.GetInventory(cluster)
        );
        return await damageLinker.LinkAsync(conditions, sources.Status, cancellationToken);
    }

    /// <summary>
    /// Only the first read is awaited to its end. A later one can wait minutes for the call budget, which must delay
    /// neither the other checks of this tier nor the alert for a failure that a user's request has already read.
    /// </summary>
    private async Task RefreshHistoryAsync(AlertCheckContext context, CancellationToken cancellationToken)
    {
        // A postponed evaluation comes before the next read. Otherwise a series of backups could postpone it forever.
        if (!TryFinishRead(ref _historyRead, context) || _isWaitingForLogs)
        {
            return;
        }

        if (pacing.IsBursting(context.Cluster))
        {
            await history.RefreshAsync(context.Cluster, cancellationToken);
            return;
        }

        _historyRead = history.RefreshAsync(context.Cluster, cancellationToken);
        await _historyRead
            .WaitAsync(MaxHistoryWait, time, cancellationToken)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    /// <summary>
    /// Only the first listing is awaited. A later one waits for the call budget and for slow storages, which must not
    /// delay the alert for a failed task.
    /// </summary>
    private async Task RefreshListingAsync(AlertCheckContext context, CancellationToken cancellationToken)
    {
        if (!TryFinishRead(ref _listing, context))
        {
            return;
        }

        var age = _listedAt is { } listedAt ? time.GetElapsedTime(listedAt) : TimeSpan.MaxValue;
        if (pacing.IsBursting(context.Cluster))
        {
            _listedAt = time.GetTimestamp();
            await statusReader.RefreshAsync(context.Cluster, cancellationToken);
        }
        else if (
            age >= PeriodicChecks.BackgroundInterval
            || age >= MinListingInterval && statusReader.IsOutdated(context.Cluster)
        )
        {
            _listedAt = time.GetTimestamp();
            _listing = statusReader.RefreshAsync(context.Cluster, cancellationToken);
        }
    }

    /// <summary>Returns false while the read is running. Otherwise reports its error, if any, and clears it.</summary>
    private static bool TryFinishRead(ref Task? read, AlertCheckContext context)
    {
        if (read is { IsCompleted: false })
        {
            return false;
        }

        if (read?.Exception is { } error)
        {
            context.ReportError(error.GetBaseException());
        }

        read = null;
        return true;
    }

    /// <summary>The next health check can be hours away, and would contradict the coverage until then.</summary>
    private async Task ResolveFindingsAsync(
        LiveCluster cluster,
        List<BackupVerdict> verdicts,
        CancellationToken cancellationToken
    )
    {
        var findings = healthScans
            .Findings.Open.Where(finding =>
                finding.Cluster == cluster.Key && finding.State is not FindingState.Dismissed
            )
            .ToLookup(finding => (finding.Kind, finding.Target));
        var backedUp = verdicts
            .Where(verdict => verdict is { Missing: null, Coverage.Protection: not BackupProtection.Unknown })
            .SelectMany(verdict => findings[(BackupEvaluator.MissingFindingKind, verdict.Guest.Ref)]);
        var copied = verdicts
            .Where(verdict => verdict is { MissingCopy: null, AreTargetsKnown: true })
            .SelectMany(verdict => findings[(BackupEvaluator.MissingCopyFindingKind, verdict.Guest.Ref)]);
        foreach (var finding in backedUp.Concat(copied))
        {
            await healthScans.ResolveAsync(finding, cancellationToken);
        }
    }

    private HashSet<string> GetOfflineStorages(LiveCluster cluster) =>
        [
            .. alerts
                .Active.Where(alert => alert.Cluster == cluster.Key && alert.Kind is AlertKinds.StorageOffline)
                .Select(alert => alert.Target),
        ];
}
