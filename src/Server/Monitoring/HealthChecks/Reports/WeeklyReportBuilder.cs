using Jarvis.Server.Clusters.State;
using Jarvis.Server.Events;
using Jarvis.Server.Monitoring.Alerts;
using Jarvis.Server.Monitoring.Incidents;
using Jarvis.Server.Monitoring.Storage;

namespace Jarvis.Server.Monitoring.HealthChecks.Reports;

/// <summary>Builds the weekly report for the page, the tool and the e-mail.</summary>
internal sealed class WeeklyReportBuilder(
    LiveClusters clusters,
    HealthScanWorker scans,
    HealthScanReporter scanReports,
    HealthSource health,
    EventLog events,
    IncidentStore incidents,
    AvailabilityReader availability,
    IEnumerable<IWeeklyReportSection> sections,
    TimeProvider time
)
{
    public const int MaxRecommendationsPerKind = 20;
    private const int MaxStorages = 10;
    private const int MaxFixes = 20;
    private const int MaxTopRecommendations = 3;
    private static readonly TimeSpan Period = TimeSpan.FromDays(7);

    public Task<WeeklyReport> CreateAsync(CancellationToken cancellationToken) =>
        CreateAsync(clusters.All, cancellationToken);

    /// <exception cref="EventStoreUnavailableException">The recommendations or events cannot be read.</exception>
    public async Task<WeeklyReport> CreateAsync(
        IReadOnlyList<LiveCluster> selected,
        CancellationToken cancellationToken
    )
    {
        if (!await scans.Recommendations.TryCatchUpAsync(cancellationToken))
        {
            throw new EventStoreUnavailableException(
                scans.Recommendations.Error ?? "the recommendations cannot be read"
            );
        }

        var now = time.GetUtcNow();
        List<WeeklyClusterReport> reports = [];
        try
        {
            foreach (var cluster in selected)
            {
                reports.Add(await CreateAsync(cluster, now - Period, now, cancellationToken));
            }
        }
        catch (EventLogUnavailableException e)
        {
            throw new EventStoreUnavailableException(e.Message, e);
        }

        return new(now - Period, now, reports);
    }

    public async Task<(string Headline, string Text)> CreateTextAsync(CancellationToken cancellationToken)
    {
        var report = await CreateAsync(cancellationToken);
        // Beside a real cluster, the demo is not mailed. Alone, it marks the whole message.
        var real = report.Clusters.Where(cluster => clusters.Find(cluster.Cluster)?.Entry.IsDemo is not true).ToList();
        report = real.Count > 0 ? report with { Clusters = real } : report;
        return (WeeklyReportText.GetHeadline(report), WeeklyReportText.Format(report));
    }

    /// <summary>Groups the recommendations that are not ignored. New recommendations come first within a kind.</summary>
    internal static List<WeeklyRecommendationGroup> Group(
        IEnumerable<Recommendation> recommendations,
        DateTimeOffset from
    ) =>
        [
            .. recommendations
                .Where(recommendation =>
                    recommendation.State is RecommendationState.New or RecommendationState.Accepted
                )
                .OrderBy(recommendation => recommendation.Rank)
                .ThenBy(recommendation => recommendation.Kind, StringComparer.Ordinal)
                .ThenByDescending(recommendation => recommendation.FoundAt >= from)
                .ThenBy(recommendation => recommendation.Summary, StringComparer.Ordinal)
                .GroupBy(recommendation => recommendation.Group)
                .Select(group => new WeeklyRecommendationGroup(
                    group.First().Kind,
                    group.First().Title ?? group.Key,
                    group.First().Impact ?? "",
                    group.First().Fix ?? "",
                    group.Count(),
                    [
                        .. group
                            .Take(MaxRecommendationsPerKind)
                            .Select(f => new WeeklyRecommendation(f.Id, f.Summary, f.FoundAt >= from, f.Evidence)),
                    ]
                )),
        ];

    /// <summary>One per kind, so that ten guests with the same recommendation do not take every place.</summary>
    internal static List<WeeklyTopRecommendation> Recommend(IEnumerable<WeeklyRecommendationGroup> groups) =>
        [
            .. groups
                .Take(MaxTopRecommendations)
                .Select(g => new WeeklyTopRecommendation(g.Title, g.Items[0].Summary, g.Count, g.Impact, g.Fix)),
        ];

    /// <summary>Returns when each problem began.</summary>
    private static ValueTask<List<DateTimeOffset>> ListProblemStartsAsync(
        IAsyncEnumerable<EventRow> raised,
        CancellationToken cancellationToken
    ) =>
        raised
            .Select(row => (row.At, Alert: AlertStore.Projection.ReadChange(row)))
            .Where(item => item.Alert is { Cause: null })
            .GroupBy(item => item.Alert!.ProblemId)
            .Select(problem => problem.Min(item => item.At))
            .ToListAsync(cancellationToken);

    private async Task<WeeklyClusterReport> CreateAsync(
        LiveCluster cluster,
        DateTimeOffset from,
        DateTimeOffset to,
        CancellationToken cancellationToken
    )
    {
        var recommendations = scans
            .Recommendations.Open.Where(recommendation => recommendation.Cluster == cluster.Key)
            .ToList();
        var lastScan = await scanReports.GetLatestAsync(cluster.Key, cancellationToken);
        var groups = Group(recommendations, from);
        var resolved = await ReadEvents("incident.resolved").ToListAsync(cancellationToken);
        var fixes = await ReadFixesAsync(resolved, cancellationToken);
        var problemStarts = await ListProblemStartsAsync(ReadEvents("alert.raised"), cancellationToken);
        var report = new WeeklyClusterReport
        {
            Cluster = cluster.Key,
            Name = cluster.Entry.Name,
            Health = health.GetHealth(cluster).State.Summary,
            CheckedAt = lastScan?.At,
            NewProblems = problemStarts.Count,
            Days = WeeklyDays.Create(from, to, problemStarts),
            IncidentsOpened = await ReadEvents("incident.opened").CountAsync(cancellationToken),
            IncidentsResolved = resolved.Count,
            RecommendationsFixed = await ReadEvents("finding.changed").CountAsync(IsFixed, cancellationToken),
            Storages =
            [
                .. cluster
                    .Current.View.Storages.Where(storage => !storage.Missing)
                    .Select(s => new WeeklyStorageUsage(s.Id, s.Total > 0 ? (double?)s.Used / s.Total : null))
                    .OrderByDescending(storage => storage.Usage)
                    .Take(MaxStorages),
            ],
            Recommendations = groups,
            Ignored =
            [
                .. recommendations
                    .Where(recommendation => recommendation.State is RecommendationState.Dismissed)
                    .Select(f => new WeeklyIgnoredRecommendation(f.Id, f.Summary, f.By ?? "", f.Reason ?? "")),
            ],
            NotChecked = lastScan?.NotChecked ?? [],
            Nodes = await availability.ReadNodesAsync(cluster, from, to, cancellationToken),
            Services = await availability.ReadServicesAsync(cluster, from, to, cancellationToken),
            Backups = null,
            Fixes = [.. fixes.Take(MaxFixes)],
            FixCount = fixes.Count,
            TopRecommendations = Recommend(groups),
        };
        foreach (var section in sections)
        {
            report = await section.AddToAsync(report, cluster, from, cancellationToken);
        }

        return report;

        IAsyncEnumerable<EventRow> ReadEvents(string type) =>
            events.ReadAllAsync(
                new()
                {
                    Type = type,
                    Cluster = cluster.Key,
                    From = from,
                },
                cancellationToken
            );
    }

    /// <summary>An incident counts if one of its fixes completed, whether it ran automatically or after an approval.</summary>
    private async Task<List<WeeklyFix>> ReadFixesAsync(List<EventRow> resolved, CancellationToken cancellationToken)
    {
        List<WeeklyFix> fixes = [];
        foreach (var id in resolved.Select(row => row.Event.Correlation).OfType<string>().Distinct())
        {
            var incident = await incidents.Entries.FindAsync(id, cancellationToken);
            if (
                incident is { ResolvedAt: { } at }
                && incident.Attempts.Any(a => a.Outcome is RemediationAttempt.Completed)
            )
            {
                fixes.Add(new(id, at, incident.Summary, incident.Proposal?.Description ?? "Automatic fix"));
            }
        }

        return fixes;
    }

    private static bool IsFixed(EventRow row) =>
        row.Event.Data is { } data && data.TryGetProperty("state", out var state) && state.ValueEquals("fixed");
}
