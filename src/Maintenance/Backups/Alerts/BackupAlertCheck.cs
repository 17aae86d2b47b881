using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;

namespace Jarvis.Maintenance.Backups;

/// <summary>Reports the verdicts of the backup evaluator as alerts.</summary>
[AlertKind(AlertKinds.BackupFailed, "has a failed backup", AppliesWhileOff = true)]
[AlertKind(AlertKinds.BackupOverdue, "has an overdue backup")]
[AlertKind(BackupDamageCheck.VerificationKind, "has a damaged backup", AppliesWhileOff = true)]
[AlertKind(BackupDamageCheck.KeyKind, "has backups whose encryption key is missing", AppliesWhileOff = true)]
[AlertKind(BackupDamageCheck.RestoreTestKind, "has failed a restore test", AppliesWhileOff = true)]
[AlertKind(NoBackupsCondition.Kind, "has no backups")]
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
    /// <summary>Backups also age, and backup servers also report news, while nothing happens in the cluster.</summary>
    private static readonly TimeSpan MaxEvaluationInterval = TimeSpan.FromMinutes(1);

    private readonly BackupSourceRefresher _refresher = new(history, statusReader, pacing, time);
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
        await _refresher.RefreshAsync(context, cancellationToken);
        if (_refresher.IsWaitingForLogs)
        {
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
        await ResolveRecommendationsAsync(cluster, verdicts, cancellationToken);
        await healthScans.AddRecommendationsAsync(
            cluster,
            scan => MissingBackupScan.AddMissing(scan, sources.Status, verdicts),
            cancellationToken
        );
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
        var linked = await damageLinker.LinkAsync(conditions, sources.Status, cancellationToken);
        var previous = context.Previous.FirstOrDefault(condition => condition.Kind is NoBackupsCondition.Kind);
        var noBackups = NoBackupsCondition.Evaluate(view, sources.Status, verdicts, previous);
        if (noBackups is not null && linked.Count == 0 && !await NeedsNoJobAsync(cluster, cancellationToken))
        {
            return [noBackups];
        }

        // Only a backup is a recovery.
        if (
            verdicts.TrueForAll(verdict => verdict.Coverage.Copies == 0)
            && alerts.Active.FirstOrDefault(a => a.Cluster == cluster.Key && a.Kind is NoBackupsCondition.Kind)
                is { } open
        )
        {
            var hasOtherProblem = linked.Count > 0 || verdicts.Exists(verdict => verdict.Failure is not null);
            var reason = hasOtherProblem ? CloseReasons.Superseded : CloseReasons.Unmonitored;
            await alerts.CloseAsync(open, reason, cancellationToken);
        }

        return linked;
    }

    /// <summary>A user who backs up by other means ignores the recommendation to create a job.</summary>
    private async Task<bool> NeedsNoJobAsync(LiveCluster cluster, CancellationToken cancellationToken)
    {
        await healthScans.Recommendations.TryCatchUpAsync(cancellationToken);
        return healthScans.Recommendations.Open.Any(recommendation =>
            recommendation.Cluster == cluster.Key
            && recommendation is { Kind: BackupChecks.NoJobKind, State: RecommendationState.Dismissed }
        );
    }

    /// <summary>The next health check can be hours away, and would contradict the coverage until then.</summary>
    private async Task ResolveRecommendationsAsync(
        LiveCluster cluster,
        List<BackupVerdict> verdicts,
        CancellationToken cancellationToken
    )
    {
        var recommendations = healthScans
            .Recommendations.Open.Where(recommendation =>
                recommendation.Cluster == cluster.Key && recommendation.State is not RecommendationState.Dismissed
            )
            .ToLookup(recommendation => (recommendation.Kind, recommendation.Target));
        var backedUp = verdicts
            .Where(verdict => verdict is { Missing: null, Coverage.Protection: not BackupProtection.Unknown })
            .SelectMany(verdict => recommendations[(BackupEvaluator.MissingRecommendationKind, verdict.Guest.Ref)]);
        var copied = verdicts
            .Where(verdict => verdict is { MissingCopy: null, AreTargetsKnown: true })
            .SelectMany(verdict => recommendations[(BackupEvaluator.MissingCopyRecommendationKind, verdict.Guest.Ref)]);
        foreach (var recommendation in backedUp.Concat(copied))
        {
            await healthScans.ResolveAsync(recommendation, cancellationToken);
        }
    }

    private HashSet<string> GetOfflineStorages(LiveCluster cluster) =>
        [
            .. alerts
                .Active.Where(alert => alert.Cluster == cluster.Key && alert.Kind is AlertKinds.StorageOffline)
                .Select(alert => alert.Target),
        ];
}
