using System.Data.Common;
using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Events;

namespace Jarvis.Monitoring.Reports;

/// <summary>Builds the weekly report for the page, the tool and the e-mail.</summary>
internal sealed class WeeklyReportBuilder(
    HealthScanWorker scans,
    HealthScanReporter scanReports,
    HealthSource health,
    EventLog events,
    ProblemService problemService,
    AvailabilityReader availability,
    IEnumerable<IWeeklyReportSection> sections,
    TimeProvider time
)
{
    public const int MaxRecommendationsPerKind = 20;

    [Limit("Fullest storages in the weekly report")]
    private const int MaxStorages = 10;

    [Limit("Problems, and fixes, that the weekly report lists")]
    private const int MaxListed = 20;
    private const int MaxTopRecommendations = 3;
    private static readonly TimeSpan Period = TimeSpan.FromDays(7);

    /// <exception cref="EventStoreUnavailableException">The recommendations or events cannot be read.</exception>
    public async Task<WeeklyReport> CreateAsync(
        IReadOnlyList<LiveCluster> selected,
        TimeZoneInfo zone,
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
        var period = new ReportPeriod(now - Period, now, zone);
        List<WeeklyClusterReport> reports = [];
        HashSet<string> newProblems = new(StringComparer.Ordinal);
        try
        {
            foreach (var cluster in selected)
            {
                var problems = await problemService.ListSinceAsync(cluster, period.From, cancellationToken);
                newProblems.UnionWith(problems.Where(p => p.Since >= period.From).Select(p => p.Id));
                reports.Add(await CreateAsync(cluster, problems, period, cancellationToken));
            }
        }
        catch (Exception e) when (e is EventLogUnavailableException or DbException)
        {
            throw new EventStoreUnavailableException(e.Message, e);
        }

        return new(period.From, period.To, reports) { TimeZone = zone.Id, NewProblems = newProblems.Count };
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
                    [.. group.Take(MaxRecommendationsPerKind).Select(f => ToItem(f, from))]
                )
                {
                    AffectedCount = Recommendation.CountAffected([.. group]),
                }),
        ];

    /// <summary>One per kind, so that ten guests with the same recommendation do not take every place.</summary>
    internal static List<WeeklyTopRecommendation> Recommend(IEnumerable<WeeklyRecommendationGroup> groups) =>
        [
            .. groups
                .Take(MaxTopRecommendations)
                .Select(g => new WeeklyTopRecommendation(
                    g.Title,
                    g.Items[0].Summary,
                    g.AffectedCount,
                    g.Impact,
                    g.Fix
                )),
        ];

    private async Task<WeeklyClusterReport> CreateAsync(
        LiveCluster cluster,
        IReadOnlyList<Problem> problems,
        ReportPeriod period,
        CancellationToken cancellationToken
    )
    {
        var (from, to, _) = period;
        var recommendations = scans
            .ListCurrent()
            .Where(recommendation => recommendation.Cluster == cluster.Key)
            .ToList();
        var lastScan = await scanReports.GetLatestAsync(cluster.Key, cancellationToken);
        var groups = Group(recommendations, from);
        var newProblems = problems
            .Where(problem => problem.Since >= from)
            .OrderByDescending(problem => problem.Level)
            .ThenByDescending(problem => (problem.ResolvedAt ?? to) - problem.Since)
            .Select(problem => new WeeklyProblem(problem.Id, problem.Title, problem.Since!.Value, problem.ResolvedAt))
            .ToList();
        var fixes = problems
            .Where(problem => problem.ResolvedAt is not null && problem.Fix.State is ProblemFixState.Applied)
            .Select(p => new WeeklyFix(p.IncidentId!, p.ResolvedAt!.Value, p.Summary, p.Fix.Action ?? "Automatic fix"))
            .ToList();
        var unreachable = await availability.ListUnreachableTimesAsync(cluster.Key, from, to, cancellationToken);
        var report = new WeeklyClusterReport
        {
            Cluster = cluster.Key,
            Name = cluster.Entry.Name,
            Health = health.GetHealth(cluster).State.Summary,
            CheckedAt = lastScan?.At,
            NewProblems = newProblems.Count,
            Days = period.CreateDays(newProblems.ConvertAll(problem => problem.Since)),
            Problems = [.. newProblems.Take(MaxListed)],
            UnreachableSeconds = (long)unreachable.Sum(outage => outage.Duration.TotalSeconds),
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
            Nodes = await availability.ReadNodesAsync(cluster, unreachable, from, to, cancellationToken),
            Services = await availability.ReadServicesAsync(cluster, from, to, cancellationToken),
            Backups = null,
            Fixes = [.. fixes.Take(MaxListed)],
            FixCount = fixes.Count,
            TopRecommendations = Recommend(groups),
        };
        foreach (var section in sections)
        {
            report = await section.AddToAsync(report, cluster, period, cancellationToken);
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

    private static WeeklyRecommendation ToItem(Recommendation recommendation, DateTimeOffset from) =>
        new(
            recommendation.Id,
            recommendation.Summary,
            recommendation.FoundAt >= from,
            [.. recommendation.Evidence.Select(item => item with { Mentions = null, LabelMentions = null })]
        );

    private static bool IsFixed(EventRow row) =>
        row.Event.Data is { } data && data.TryGetProperty("state", out var state) && state.ValueEquals("fixed");
}
