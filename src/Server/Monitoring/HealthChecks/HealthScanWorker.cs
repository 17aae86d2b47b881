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
    public static Projection<Finding> Projection { get; } = new("finding", MonitoringJson.Default.Finding);
    private readonly SemaphoreSlim _scanLock = new(1, 1);
    private readonly ConditionalWeakTable<LiveCluster, HashSet<string>> _checkedForUpdates = [];

    /// <summary>True for a user's request, false for the schedule.</summary>
    private readonly Channel<bool> _requests = Channel.CreateBounded<bool>(
        new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropWrite, SingleReader = true }
    );

    /// <summary>When the last health check finished.</summary>
    public DateTimeOffset? LastCompletedAt { get; private set; }

    public EventSourcedStore<Finding> Findings { get; } = new(Projection, db, events);

    /// <summary>Whether the cluster's last health check since the server started could read the updates of a node.</summary>
    public bool WasCheckedForUpdates(LiveCluster cluster, string target) =>
        _checkedForUpdates.TryGetValue(cluster, out var targets) && targets.Contains(target);

    /// <summary>Accepts or dismisses a finding. Returns null if no open finding has this ID.</summary>
    /// <exception cref="EventStoreUnavailableException">The decision could not be stored.</exception>
    public Task<Finding?> DecideAsync(
        string id,
        FindingState state,
        string? reason,
        string user,
        CancellationToken cancellationToken
    ) =>
        Findings.ChangeAsync(
            id,
            current =>
                current with { State = state, Reason = reason, By = user } is var updated
                    ? (
                        CreateEvent(
                            "finding.changed",
                            updated,
                            $"{user} {(state is FindingState.Dismissed ? "dismissed" : "accepted")}: {updated.Summary}",
                            user
                        ),
                        updated
                    )
                    : null,
            cancellationToken
        );

    /// <summary>Closes a finding that is known to be fixed, without waiting for the next health check.</summary>
    /// <exception cref="EventStoreUnavailableException">The change could not be stored.</exception>
    public Task ResolveAsync(Finding finding, CancellationToken cancellationToken) =>
        Findings.ChangeAsync(
            finding.Id,
            current =>
                (
                    CreateEvent("finding.changed", current, $"Resolved: {current.Summary}", null),
                    current with
                    {
                        State = FindingState.Fixed,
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
    /// <param name="writesReport">False only updates the findings, which needs no language model.</param>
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
        Findings.Dispose();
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

    /// <summary>Returns false, without checking the cluster, if the findings store is unavailable.</summary>
    private async Task<bool> ScanAsync(
        LiveCluster cluster,
        bool requested,
        bool writesReport,
        CancellationToken cancellationToken
    )
    {
        if (!await Findings.TryCatchUpAsync(cancellationToken))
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

        var existing = Findings.Open.Where(f => f.Cluster == cluster.Key).ToDictionary(f => (f.Kind, f.Target));
        foreach (var finding in scan.Findings)
        {
            if (!existing.TryGetValue((finding.Kind, finding.Target), out var previous))
            {
                await Findings.AddAsync(
                    CreateEvent("finding.new", finding, finding.Summary, null),
                    finding,
                    cancellationToken
                );
            }
            // A dismissed finding keeps the text that the user dismissed.
            else if (previous.State is not FindingState.Dismissed && HasChanged(previous, finding))
            {
                await Findings.ChangeAsync(
                    previous.Id,
                    current =>
                        (
                            CreateEvent("finding.changed", current, finding.Summary, null),
                            current with
                            {
                                Summary = finding.Summary,
                                Evidence = finding.Evidence,
                                Proposal = finding.Proposal,
                                Proposals = finding.Proposals,
                                Commands = finding.Commands,
                            }
                        ),
                    cancellationToken
                );
            }
        }

        var currentKeys = scan.Findings.Select(f => (f.Kind, f.Target)).ToHashSet();
        foreach (var previous in existing.Values.Where(IsResolved))
        {
            await ResolveAsync(previous, cancellationToken);
        }

        _checkedForUpdates.AddOrUpdate(
            cluster,
            [.. scan.Checked.Where(check => check.Kind is HealthScan.UpdatesKind).Select(check => check.Target)]
        );
        if (!writesReport)
        {
            return true;
        }

        await reporter.WriteAsync(
            cluster,
            [
                .. Findings
                    .Open.Where(f => f.Cluster == cluster.Key && f.State is not FindingState.Dismissed)
                    .OrderBy(f => f.Rank)
                    .ThenBy(f => f.Id, StringComparer.Ordinal),
            ],
            scan.Unread,
            cancellationToken
        );
        return true;

        // Outside the audit, evidence includes ages and rates, which change with every run.
        bool HasChanged(Finding previous, Finding finding) =>
            previous.Summary != finding.Summary
            || previous.Proposal?.Tool != finding.Proposal?.Tool
            || !previous.Commands.SequenceEqual(finding.Commands)
            || (
                AuditCheck.All.Any(check => check.Kind == finding.Kind)
                && (
                    !previous.Evidence.SequenceEqual(finding.Evidence)
                    || previous.Proposal != finding.Proposal
                    || !previous.Proposals.SequenceEqual(finding.Proposals)
                )
            );

        bool IsResolved(Finding previous)
        {
            var key = (previous.Kind, previous.Target);
            if (currentKeys.Contains(key))
            {
                return false;
            }

            // Also closes an ignored finding, so that a new guest with the same VMID does not inherit it.
            return (scan.SeesAllGuests && IsRemovedGuest(cluster.Current, previous.Target))
                || (previous.State is not FindingState.Dismissed && scan.Checked.Contains(key));
        }
    }

    private static bool CanScan(LiveCluster cluster) =>
        !cluster.Entry.Paused && cluster.Current.View.Header is { ObservedAt: not null, UnreachableSince: null };

    private static bool IsRemovedGuest(ClusterSnapshot snapshot, string target) =>
        ResourceRef.Parse(target).Vmid is { } vmid && snapshot.Guest(vmid) is null;

    private static NewEvent CreateEvent(string type, Finding finding, string summary, string? actor) =>
        new()
        {
            Type = type,
            Severity = Severity.Info,
            Source = actor is null ? Source.Monitor : Source.User,
            Actor = actor,
            Summary = summary,
            Cluster = finding.Cluster,
            Target = finding.Target,
            Correlation = finding.Id,
        };
}
