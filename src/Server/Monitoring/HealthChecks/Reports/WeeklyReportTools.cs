using System.ComponentModel;
using Jarvis.Safety;
using Jarvis.Server.Clusters.Actions;
using Jarvis.Server.Notifications.Channels;
using Jarvis.Server.Notifications.Routing;

namespace Jarvis.Server.Monitoring.HealthChecks.Reports;

/// <summary>The read-only tool for the weekly report.</summary>
internal sealed class WeeklyReportTools(WeeklyReportBuilder builder, TargetResolver resolver, ChannelStore store)
{
    [
        Tool(Tier.Green, Outside = true),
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
        "what was the uptime last week"
    )]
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
