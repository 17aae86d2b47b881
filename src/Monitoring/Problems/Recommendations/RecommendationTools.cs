using System.ComponentModel;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Monitoring.Problems;

/// <summary>The recommendations that share a remedy. <c>Summaries</c> describes the first of them.</summary>
public sealed record RecommendationRow(
    string Cluster,
    string Title,
    [Unit(UnitKind.Count)] int Count,
    IReadOnlyList<string> Summaries,
    string? Fix
)
{
    internal RecommendationKind? Kind { get; init; }

    /// <summary>Returns the row with only the fixed texts of its kind.</summary>
    internal RecommendationRow WithoutQuotes() => new(Cluster, Kind?.Title ?? "Recommendation", Count, [], Kind?.Fix);
}

/// <summary>The recommendations of the health check, for the assistant and MCP clients.</summary>
internal sealed class RecommendationTools(HealthScanWorker scans, HealthScanReporter reports, TargetResolver resolver)
{
    private const int MaxSummaries = 3;

    [
        Tool(Tier.Green, Scope = ScopeAccess.WholeClusters),
        Description(
            "The open recommendations of the last health check, most important first: risks that are not yet "
                + "failures, each with its fix."
        )
    ]
    [Examples(
        "show the recommendations",
        "what do you recommend",
        "any recommendations",
        "list the findings of the health check",
        "what could I improve in my cluster",
        "does my setup follow best practices",
        "any advice for {guest}",
        "is my setup secure",
        "what would you do differently in my setup",
        "what is worth fixing when I have time",
        "what are the weak spots of my lab",
        "do I have a single point of failure",
        "is anything misconfigured",
        "any housekeeping to do",
        "is there anything to clean up",
        "how can I harden the cluster",
        "what are the biggest risks",
        "any tips for my homelab",
        "audit my configuration",
        "am I making any security mistakes",
        "what could go wrong while I am on vacation",
        "are the API tokens too powerful",
        "any security findings"
    )]
    [Headline(
        "{items#recommendation is/recommendations are} open. The Problems page has the fixes.",
        "No open recommendations."
    )]
    [ShowTable(
        "items",
        "Recommendation: [{?count=1}{summaries(first)}][{?count!=1}{title}] | Findings: {?count>1}{count}"
    )]
    public async Task<Rows<RecommendationRow>> GetRecommendationsAsync(
        ClusterKey? cluster = null,
        [Description(QuotesParameter.Description)] bool quotes = false,
        CancellationToken cancellationToken = default
    )
    {
        var keys = resolver.GetClusters(cluster).Select(live => live.Key).ToList();
        if (!await scans.Recommendations.TryCatchUpAsync(cancellationToken))
        {
            throw new ReadFailedException("The recommendations cannot be read from the database.");
        }

        List<UnreadSource> unread = [];
        foreach (var key in keys)
        {
            if (await reports.GetLatestAsync(key, cancellationToken) is not { } report)
            {
                unread.Add(new(key, "No health check has finished yet."));
            }
            else if (report.NotChecked.Count > 0)
            {
                var sources = DisplayFormat.List(report.NotChecked.Select(data => data.Source).Distinct());
                unread.Add(new(key, $"The health check lacks {sources}."));
            }
        }

        var rows = ListOpen(scans, keys);
        Rows<RecommendationRow> result = new(
            [.. rows.Take(FanOutQuery.MaxRows)],
            Math.Max(0, rows.Count - FanOutQuery.MaxRows),
            unread
        );
        var inOwnWords = result with
        {
            Items = [.. result.Items.Select(row => row.WithoutQuotes())],
            Unread = [.. unread.Select(source => source.WithoutQuotes())],
        };
        return quotes ? result : result with { WithoutQuotes = inOwnWords };
    }

    internal static List<RecommendationRow> ListOpen(HealthScanWorker scans, List<string> keys) =>
        scans
            .ListCurrent()
            .Where(recommendation =>
                recommendation.State is not RecommendationState.Dismissed && keys.Contains(recommendation.Cluster)
            )
            .OrderBy(recommendation => recommendation.Rank)
            .ThenBy(recommendation => recommendation.Kind, StringComparer.Ordinal)
            .ThenBy(recommendation => recommendation.Target, StringComparer.Ordinal)
            .GroupBy(recommendation => (recommendation.Cluster, recommendation.Group), (_, group) => ToRow([.. group]))
            .ToList();

    private static RecommendationRow ToRow(List<Recommendation> group) =>
        new(
            group[0].Cluster,
            group[0].Title ?? group[0].Summary,
            Recommendation.CountAffected(group),
            [.. group.Take(MaxSummaries).Select(recommendation => recommendation.Summary)],
            group[0].Fix
        )
        {
            Kind = RecommendationKind.All.GetValueOrDefault(group[0].Kind),
        };
}
