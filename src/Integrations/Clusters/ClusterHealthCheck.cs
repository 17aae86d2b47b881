using Jarvis.Platform.Core;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Jarvis.Integrations.Clusters;

/// <summary>Reports whether each cluster is reachable and whether metric history is being stored.</summary>
internal sealed class ClusterHealthCheck(LiveClusters clusters, MetricHistory history) : IHealthCheck
{
    public Task<HealthCheckResult> CheckHealthAsync(
        HealthCheckContext context,
        CancellationToken cancellationToken = default
    )
    {
        var problems = clusters.All.Where(c => !c.Entry.Paused).Select(DescribeProblem).OfType<string>().ToList();
        if (history.Health is { Available: false, Error: var reason })
        {
            problems.Add($"metric history is not being stored: {reason}");
        }

        return Task.FromResult(
            problems.Count > 0
                ? HealthCheckResult.Degraded(string.Join("; ", problems))
                : HealthCheckResult.Healthy(
                    clusters.All.Count == 0
                        ? "no cluster is configured"
                        : $"{clusters.All.Count(c => !c.Entry.Paused)} monitored"
                )
        );
    }

    private static string? DescribeProblem(LiveCluster cluster) =>
        cluster.Current.View.Header switch
        {
            { UnreachableSince: not null } when cluster.PlannedDowntime.OpenShutdown is { ExplainsSilence: true } =>
                $"{cluster.Key} was shut down",
            { UnreachableSince: { } since } header =>
                $"{cluster.Key} has been unreachable since {Timestamps.FormatExact(since)}: {header.Error}",
            { ObservedAt: null } header =>
                $"{cluster.Key} has not been polled yet{(header.Error is { } error ? $": {error}" : "")}",
            _ => null,
        };
}
