using System.Runtime.CompilerServices;
using System.Threading.Channels;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Microsoft.Extensions.Options;

namespace Jarvis.Monitoring.Problems;

/// <summary>Runs a health check of each cluster every few hours, to find risks that are not yet failures.</summary>
internal sealed class HealthScanWorker(
    AppDb db,
    EventLog events,
    LiveClusters clusters,
    CheckPacing pacing,
    MetricHistory history,
    HealthScanReporter reporter,
    IEnumerable<IHealthScanStep> steps,
    IOptions<MonitoringOptions> options,
    TimeProvider time,
    WorkerSupervisor supervisor
) : Worker(supervisor, "health checks")
{
    /// <summary>The family of the events is stored, and keeps its name.</summary>
    public static Projection<Recommendation> Projection { get; } =
        new("finding", MonitoringJson.Default.Recommendation);
    private readonly SemaphoreSlim _scanLock = new(1, 1);

    /// <summary>Keeps a health check and an alert check from adding the same recommendation.</summary>
    private readonly SemaphoreSlim _saveLock = new(1, 1);
    private readonly ConditionalWeakTable<LiveCluster, HashSet<string>> _checkedForUpdates = [];

    /// <summary>True for a user's request, false for the schedule.</summary>
    private readonly Channel<bool> _requests = Channel.CreateBounded<bool>(
        new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropWrite, SingleReader = true }
    );

    /// <summary>Complete it to end a health check that follows the call budget. Null unless one is running.</summary>
    private volatile TaskCompletionSource? _replacement;

    /// <summary>A user's request has not started yet. The channel drops it if a scheduled check is already waiting.</summary>
    private volatile bool _isRequested;
    private int _waitingRechecks;

    /// <summary>When the last health check finished.</summary>
    public DateTimeOffset? LastCompletedAt { get; private set; }

    public EventSourcedStore<Recommendation> Recommendations { get; } = new(Projection, db, events, clusters: clusters);

    /// <summary>The open recommendations that users see: those whose guests still exist. Includes the dismissed ones.</summary>
    public IEnumerable<Recommendation> ListCurrent() =>
        Recommendations.Open.Where(recommendation => !recommendation.IsObsolete);

    /// <summary>
    /// Whether the cluster's last health check since the server started could read the updates of a node, and found that
    /// its repositories supply them.
    /// </summary>
    public bool WasCheckedForUpdates(LiveCluster cluster, string target) =>
        _checkedForUpdates.TryGetValue(cluster, out var targets) && targets.Contains(target);

    /// <summary>Accepts or dismisses a recommendation. Returns null if no open recommendation has this ID.</summary>
    /// <exception cref="EventStoreUnavailableException">The decision could not be stored.</exception>
    public Task<Recommendation?> DecideAsync(
        string id,
        RecommendationState state,
        string? reason,
        string user,
        CancellationToken cancellationToken
    ) =>
        Recommendations.ChangeAsync(
            id,
            current =>
                current with { State = state, Reason = reason, By = user } is var updated
                    ? (
                        CreateEvent(
                            "finding.changed",
                            updated,
                            $"{user} {(state is RecommendationState.Dismissed ? "dismissed" : "accepted")}: {updated.Summary}",
                            user
                        ),
                        updated
                    )
                    : null,
            cancellationToken
        );

    /// <summary>Closes a recommendation that is known to be fixed, without waiting for the next health check.</summary>
    /// <exception cref="EventStoreUnavailableException">The change could not be stored.</exception>
    public Task ResolveAsync(Recommendation recommendation, CancellationToken cancellationToken) =>
        Recommendations.ChangeAsync(
            recommendation.Id,
            current =>
                (
                    CreateEvent("finding.changed", current, $"Resolved: {current.Summary}", null),
                    current with
                    {
                        State = RecommendationState.Fixed,
                    }
                ),
            cancellationToken
        );

    /// <summary>Stores the recommendations that an alert check has found, without waiting for the next health check.</summary>
    /// <remarks>It does nothing before a cluster's first health check, which runs only while there is no recommendation.</remarks>
    /// <exception cref="EventStoreUnavailableException">A recommendation could not be stored.</exception>
    public async Task AddRecommendationsAsync(
        LiveCluster cluster,
        Action<HealthScan> check,
        CancellationToken cancellationToken
    )
    {
        if (!_checkedForUpdates.TryGetValue(cluster, out _) && !HasRecommendations(cluster))
        {
            return;
        }

        var before = cluster.Current;
        var scan = new HealthScan(cluster, history, time);
        check(scan);
        await SaveAsync(scan, before, IsOutdated, cancellationToken);

        // An alert check runs every minute, so details wait for the health check.
        static bool IsOutdated(Recommendation previous, Recommendation found) =>
            previous.State is not RecommendationState.Dismissed
            && (previous.IsObsolete || previous.Summary != found.Summary);
    }

    public bool HasRecommendations(LiveCluster cluster) =>
        Recommendations.Open.Any(recommendation => recommendation.Cluster == cluster.Key);

    /// <summary>Runs a health check now. Returns false if one is already running.</summary>
    /// <remarks>A check that a user requested does not wait for the call budget, and replaces one that does.</remarks>
    public async Task<bool> ScanAsync(bool requested, CancellationToken cancellationToken)
    {
        var replacement = requested ? _replacement : null;
        var turn = _scanLock.WaitAsync(
            replacement is null ? TimeSpan.Zero : Timeout.InfiniteTimeSpan,
            cancellationToken
        );
        replacement?.TrySetResult();
        if (!await turn)
        {
            return false;
        }

        try
        {
            await ScanUnlessReplacedAsync(clusters.All, requested, cancellationToken);
            return true;
        }
        finally
        {
            _scanLock.Release();
        }
    }

    /// <summary>Checks a new cluster on what is left of its start allowance, after any health check that is running.</summary>
    public Task ScanNewClusterAsync(LiveCluster cluster, CancellationToken cancellationToken) =>
        RunInTurnAsync(
            async () =>
            {
                // A requested check may have covered the cluster in the meantime.
                if (!_checkedForUpdates.TryGetValue(cluster, out _))
                {
                    pacing.BeginFirstReads(cluster);
                    await ScanUnlessReplacedAsync([cluster], requested: false, cancellationToken);
                }
            },
            cancellationToken
        );

    /// <summary>Updates a cluster's recommendations after a user's fix. It writes no report, and so needs no language model.</summary>
    /// <remarks>It interrupts a check that waits for the call budget, which then starts again.</remarks>
    public async Task RecheckAsync(LiveCluster cluster, CancellationToken cancellationToken)
    {
        Interlocked.Increment(ref _waitingRechecks);
        try
        {
            var turn = _scanLock.WaitAsync(cancellationToken);
            _replacement?.TrySetResult();
            await turn;
        }
        finally
        {
            Interlocked.Decrement(ref _waitingRechecks);
        }

        try
        {
            if (CanScan(cluster))
            {
                await ScanAsync(cluster, requested: true, writesReport: false, cancellationToken);
            }
        }
        finally
        {
            _scanLock.Release();
        }
    }

    /// <summary>Queues a health check to run in the background. Returns false if a requested one is already running.</summary>
    public bool TryRequestScan()
    {
        if (_replacement is null && _scanLock.CurrentCount == 0)
        {
            return false;
        }

        _isRequested = true;
        _requests.Writer.TryWrite(true);
        _replacement?.TrySetResult();
        return true;
    }

    public override void Dispose()
    {
        base.Dispose();
        _scanLock.Dispose();
        _saveLock.Dispose();
        Recommendations.Dispose();
    }

    protected override async Task WorkAsync(CancellationToken stoppingToken)
    {
        var interval = TimeSpan.FromHours(options.Value.RoundHours);
        await using var timer = time.CreateTimer(_ => _requests.Writer.TryWrite(false), null, interval, interval);
        await foreach (var requested in _requests.Reader.ReadAllAsync(stoppingToken))
        {
            await RunStepAsync(token => RunInTurnAsync(() => ScanIfDueAsync(!requested, token), token), stoppingToken);
        }
    }

    /// <summary>The caller must hold the lock. An earlier turn may have served the request.</summary>
    private Task ScanIfDueAsync(bool isScheduled, CancellationToken cancellationToken)
    {
        var requested = _isRequested;
        if (requested)
        {
            _isRequested = false;
        }

        return requested || isScheduled
            ? ScanUnlessReplacedAsync(clusters.All, requested, cancellationToken)
            : Task.CompletedTask;
    }

    private async Task RunInTurnAsync(Func<Task> scan, CancellationToken cancellationToken)
    {
        await _scanLock.WaitAsync(cancellationToken);
        try
        {
            await scan();
        }
        finally
        {
            _scanLock.Release();
        }
    }

    /// <summary>The caller must hold the lock.</summary>
    private async Task ScanUnlessReplacedAsync(
        IEnumerable<LiveCluster> candidates,
        bool requested,
        CancellationToken cancellationToken
    )
    {
        using var cancellation = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var replacement = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        _replacement = requested ? null : replacement;
        if (_isRequested || Volatile.Read(ref _waitingRechecks) > 0)
        {
            _replacement?.TrySetResult();
        }

        try
        {
            var scan = ScanEachAsync();
            if (await Task.WhenAny(scan, replacement.Task) != scan)
            {
                await cancellation.CancelAsync();
            }

            await scan;
        }
        catch (OperationCanceledException) when (replacement.Task.IsCompleted)
        {
            // A requested check covers all clusters, but a recheck does not.
            if (!_isRequested && Volatile.Read(ref _waitingRechecks) > 0)
            {
                _requests.Writer.TryWrite(false);
            }
        }
        finally
        {
            _replacement = null;
        }

        async Task ScanEachAsync()
        {
            foreach (var cluster in candidates.Where(CanScan))
            {
                if (await ScanAsync(cluster, requested, writesReport: true, cancellation.Token))
                {
                    LastCompletedAt = time.GetUtcNow();
                }
            }
        }
    }

    /// <summary>Returns false, without checking the cluster, if the store of recommendations is unavailable.</summary>
    private async Task<bool> ScanAsync(
        LiveCluster cluster,
        bool requested,
        bool writesReport,
        CancellationToken cancellationToken
    )
    {
        if (!await Recommendations.TryCatchUpAsync(cancellationToken))
        {
            return false;
        }

        if (requested)
        {
            BackgroundWork.Leave();
            pacing.BeginBurst(cluster);
        }
        else
        {
            pacing.BeginScan(cluster);
        }

        var before = cluster.Current;
        var scan = new HealthScan(cluster, history, time);
        foreach (var step in steps)
        {
            await step.RunAsync(scan, cancellationToken);
        }

        var existing = Recommendations.Open.Where(f => f.Cluster == cluster.Key).ToList();
        await SaveAsync(scan, before, NeedsUpdate, cancellationToken);
        var currentKeys = scan.Recommendations.Select(f => (f.Kind, f.Target)).ToHashSet();
        foreach (var previous in existing.Where(IsResolved))
        {
            await ResolveAsync(previous, cancellationToken);
        }

        _checkedForUpdates.AddOrUpdate(
            cluster,
            [.. scan.SuppliedNodes.Where(node => scan.Checked.Contains((HealthScan.UpdatesKind, node)))]
        );
        if (!writesReport)
        {
            return true;
        }

        await reporter.WriteAsync(cluster, ListCurrent(), scan.Unread, cancellationToken);
        return true;

        bool IsResolved(Recommendation previous)
        {
            var key = (previous.Kind, previous.Target);
            if (currentKeys.Contains(key))
            {
                return false;
            }

            // Also closes an ignored recommendation, so that a new guest with the same VMID does not inherit it.
            return (scan.SeesAllGuests && IsRemovedGuest(cluster.Current, previous.Target))
                || (previous.State is not RecommendationState.Dismissed && scan.Checked.Contains(key));
        }
    }

    private async Task SaveAsync(
        HealthScan scan,
        ClusterSnapshot before,
        Func<Recommendation, Recommendation, bool> needsUpdate,
        CancellationToken cancellationToken
    )
    {
        var cluster = scan.Cluster;
        await _saveLock.WaitAsync(cancellationToken);
        try
        {
            var existing = Recommendations
                .Open.Where(f => f.Cluster == cluster.Key)
                .ToDictionary(f => (f.Kind, f.Target));
            foreach (var found in scan.Recommendations)
            {
                var recommendation = RecommendationRenderer.AddMentions(found, before, cluster.Current);
                if (!existing.TryGetValue((recommendation.Kind, recommendation.Target), out var previous))
                {
                    await Recommendations.AddAsync(
                        CreateEvent("finding.new", recommendation, recommendation.Summary, null),
                        recommendation,
                        cancellationToken
                    );
                }
                else if (needsUpdate(previous, recommendation))
                {
                    await Recommendations.ChangeAsync(
                        previous.Id,
                        current =>
                            (
                                CreateEvent("finding.changed", current, recommendation.Summary, null),
                                current with
                                {
                                    LiveSummary = recommendation.LiveSummary,
                                    UpdatedAt = recommendation.FoundAt,
                                    Guests = recommendation.Guests,
                                    Evidence = recommendation.Evidence,
                                    Proposal = recommendation.Proposal,
                                    Proposals = recommendation.Proposals,
                                    Commands = recommendation.Commands,
                                }
                            ),
                        cancellationToken
                    );
                }
            }
        }
        finally
        {
            _saveLock.Release();
        }
    }

    private static bool NeedsUpdate(Recommendation previous, Recommendation found)
    {
        var guests = previous.Guests?.Vmids ?? [];
        var hasSameGuests = previous.Mentions == found.Mentions && guests.SequenceEqual(found.Guests?.Vmids ?? []);
        var hasSameSummary = previous.Summary == found.Summary;
        if (previous.IsObsolete || (hasSameSummary && !hasSameGuests))
        {
            return true;
        }

        // A dismissed recommendation keeps the text that the user dismissed.
        if (previous.State is RecommendationState.Dismissed)
        {
            return false;
        }

        // Outside the audit, evidence includes ages and rates, which change with every run.
        return !hasSameSummary
            || previous.Proposal?.Tool != found.Proposal?.Tool
            || !previous.Commands.SequenceEqual(found.Commands)
            || (
                AuditCheck.All.Any(check => check.Kind == found.Kind)
                && (
                    !previous.Evidence.SequenceEqual(found.Evidence)
                    || !previous.ListFixes().SequenceEqual(found.ListFixes())
                )
            );
    }

    private static bool CanScan(LiveCluster cluster) =>
        !cluster.Entry.Paused && cluster.Current.View.Header is { ObservedAt: not null, UnreachableSince: null };

    private static bool IsRemovedGuest(ClusterSnapshot snapshot, string target) =>
        ResourceRef.Parse(target).Vmid is { } vmid && snapshot.Guest(vmid) is null;

    private static NewEvent CreateEvent(string type, Recommendation recommendation, string summary, string? actor) =>
        new()
        {
            Type = type,
            Severity = Severity.Info,
            Source = actor is null ? Source.Monitor : Source.User,
            Actor = actor,
            Summary = summary,
            Cluster = recommendation.Cluster,
            Target = recommendation.Target,
            Correlation = recommendation.Id,
        };
}
