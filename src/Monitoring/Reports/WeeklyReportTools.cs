using System.ComponentModel;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Notifications;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Monitoring.Reports;

/// <summary>The read-only tool for the weekly report.</summary>
internal sealed class WeeklyReportTools(WeeklyReportBuilder builder, TargetResolver resolver, ChannelStore store)
{
    [
        Tool(Tier.Green),
        Description(
            "The last seven days: availability of nodes and services, backup success, storage trends, "
                + "what Jarvis fixed, and the top three recommendations."
        )
    ]
    [Examples(
        "show the weekly report",
        "how did the week go",
        "summary of the last seven days",
        "what was the availability this week",
        "recap of the past week",
        "backup success rate of the week",
        "what was the uptime last week",
        "how did the lab do this past week",
        "was this week better or worse than the last",
        "how reliable has the cluster been lately",
        "how much downtime did we have",
        "give me the weekly digest",
        "has {guest} been up the whole week"
    )]
    [Headline(
        "Weekly report of {cluster}: {newProblems#new problem??no new problems}.",
        Each = "clusters",
        Empty = "No cluster is connected yet. Add one under Settings."
    )]
    [ShowWarning("notChecked", "Not checked: {source}. {reason}")]
    [ShowFacts(
        "Now: health:raw | Backups: backups.summary | Without a good backup: backups.unprotected | Fixes: {fixCount#}",
        "Unreachable for: {?unreachableSeconds}{unreachableSeconds}"
    )]
    [ShowTable(
        "problems",
        "Problem: title | Started: since | endedAt | Notes: {?!endedAt}still open",
        LinksToProblem = true
    )]
    [ShowTable("storages", "storage | usage | Change: changeBytes | Full in: daysUntilFull")]
    [ShowList("topRecommendations", "{summary}", Title = "Recommendations")]
    [ShowTable("nodes", "Node: name:node | availability??unknown", IsDetail = true)]
    [ShowTable("services", "Service: name | availability??unknown", IsDetail = true)]
    public async Task<WeeklyReport> GetWeeklyReportAsync(
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var zone = NotificationRouter.GetTimeZone(await store.ReadSettingsAsync(cancellationToken));
        var report = await builder.CreateAsync(resolver.GetClusters(cluster), zone, cancellationToken);
        // The individual recommendations would not fit a model's context. Their kinds and counts stay.
        var clusters = report.Clusters.Select(c =>
            c with
            {
                Recommendations = [.. c.Recommendations.Select(group => group with { Items = [] })],
            }
        );
        return report with { Clusters = [.. clusters] };
    }
}
