using System.Runtime.CompilerServices;
using System.Threading.Channels;
using Jarvis.Server.Clusters.History;
using Jarvis.Server.Clusters.Queries.Checks;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Events;
using Jarvis.Server.Monitoring.HealthChecks.Audit;
using Jarvis.Server.Monitoring.Storage;
using Jarvis.Server.Platform.Persistence;
using Jarvis.Server.Platform.Workers;
using Microsoft.Extensions.Options;

namespace Jarvis.Server.Monitoring.HealthChecks;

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
    private readonly ConditionalWeakTable<LiveCluster, HashSet<string>> _checkedForUpdates = [];

    /// <summary>True for a user's request, false for the schedule.</summary>
    private readonly Channel<bool> _requests = Channel.CreateBounded<bool>(
        new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropWrite, SingleReader = true }
    );

    /// <summary>When the last health check finished.</summary>
    public DateTimeOffset? LastCompletedAt { get; private set; }

    public EventSourcedStore<Recommendation> Recommendations { get; } = new(Projection, db, events);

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

    /// <summary>Runs a health check now. Returns false if one is already running.</summary>
    /// <remarks>A check that a user requested runs without pauses.</remarks>
    public async Task<bool> ScanAsync(bool requested, CancellationToken cancellationToken)
    {
        if (!await _scanLock.WaitAsync(TimeSpan.Zero, cancellationToken))
        {
            return false;
        }

        try
        {
            foreach (var cluster in clusters.All.Where(CanScan))
            {
                if (await ScanAsync(cluster, requested, writesReport: true, cancellationToken))
                {
                    LastCompletedAt = time.GetUtcNow();
                }
            }

            return true;
        }
        finally
        {
            _scanLock.Release();
        }
    }

    /// <summary>Checks one cluster without pauses, after any health check that is running.</summary>
    /// <param name="cluster">The cluster.</param>
    /// <param name="writesReport">False only updates the recommendations, which needs no language model.</param>
    /// <param name="cancellationToken">Cancels the check.</param>
    public async Task ScanClusterAsync(LiveCluster cluster, bool writesReport, CancellationToken cancellationToken)
    {
        await _scanLock.WaitAsync(cancellationToken);
        try
        {
            if (
                CanScan(cluster)
                && await ScanAsync(cluster, requested: true, writesReport, cancellationToken)
                && writesReport
            )
            {
                LastCompletedAt = time.GetUtcNow();
            }
        }
        finally
        {
            _scanLock.Release();
        }
    }

    /// <summary>Queues a health check to run in the background. Returns false if one is already running.</summary>
    public bool TryRequestScan() => _scanLock.CurrentCount > 0 && _requests.Writer.TryWrite(true);

    public override void Dispose()
    {
        base.Dispose();
        _scanLock.Dispose();
        Recommendations.Dispose();
    }

    protected override async Task WorkAsync(CancellationToken stoppingToken)
    {
        var interval = TimeSpan.FromHours(options.Value.RoundHours);
        await using var timer = time.CreateTimer(_ => _requests.Writer.TryWrite(false), null, interval, interval);
        await foreach (var requested in _requests.Reader.ReadAllAsync(stoppingToken))
        {
            await RunStepAsync(token => ScanAsync(requested, token), stoppingToken);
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
            pacing.BeginBurst(cluster);
        }

        var scan = new HealthScan(cluster, history, time);
        foreach (var step in steps)
        {
            await step.RunAsync(scan, cancellationToken);
        }

        var existing = Recommendations.Open.Where(f => f.Cluster == cluster.Key).ToDictionary(f => (f.Kind, f.Target));
        foreach (var recommendation in scan.Recommendations)
        {
            if (!existing.TryGetValue((recommendation.Kind, recommendation.Target), out var previous))
            {
                await Recommendations.AddAsync(
                    CreateEvent("finding.new", recommendation, recommendation.Summary, null),
                    recommendation,
                    cancellationToken
                );
            }
            // A dismissed recommendation keeps the text that the user dismissed.
            else if (previous.State is not RecommendationState.Dismissed && HasChanged(previous, recommendation))
            {
                await Recommendations.ChangeAsync(
                    previous.Id,
                    current =>
                        (
                            CreateEvent("finding.changed", current, recommendation.Summary, null),
                            current with
                            {
                                Summary = recommendation.Summary,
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

        var currentKeys = scan.Recommendations.Select(f => (f.Kind, f.Target)).ToHashSet();
        foreach (var previous in existing.Values.Where(IsResolved))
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

        await reporter.WriteAsync(
            cluster,
            [
                .. Recommendations
                    .Open.Where(f => f.Cluster == cluster.Key && f.State is not RecommendationState.Dismissed)
                    .OrderBy(f => f.Rank)
                    .ThenBy(f => f.Id, StringComparer.Ordinal),
            ],
            scan.Unread,
            cancellationToken
        );
        return true;

        // Outside the audit, evidence includes ages and rates, which change with every run.
        bool HasChanged(Recommendation previous, Recommendation recommendation) =>
            previous.Summary != recommendation.Summary
            || previous.Proposal?.Tool != recommendation.Proposal?.Tool
            || !previous.Commands.SequenceEqual(recommendation.Commands)
            || (
                AuditCheck.All.Any(check => check.Kind == recommendation.Kind)
                && (
                    !previous.Evidence.SequenceEqual(recommendation.Evidence)
                    || previous.Proposal != recommendation.Proposal
                    || !previous.Proposals.SequenceEqual(recommendation.Proposals)
                )
            );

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
