using Jarvis.Server.Clusters.Queries;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Monitoring.Alerts;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Jarvis.Server.Backups;

/// <summary>The <c>/api/backups</c> endpoints.</summary>
internal static class BackupsApi
{
    public static void MapBackups(this IEndpointRouteBuilder app) =>
        app.MapGet("/api/backups/coverage", GetCoverageAsync)
            .WithTags("Backups")
            .RequireAuthorization("viewer")
            .AddEndpointFilter(AlertsApi.HandleStoreErrorsAsync)
            .ProducesProblem(404)
            .ProducesProblem(503)
            .WithSummary("Lists the backup state of every guest, worst first.");

    private static async Task<Results<Ok<BackupCoverage>, ProblemHttpResult>> GetCoverageAsync(
        string? cluster,
        LiveClusters clusters,
        BackupCoverageService coverage,
        CancellationToken cancellationToken
    )
    {
        var selected = clusters.All;
        if (!string.IsNullOrEmpty(cluster))
        {
            if (ClusterApi.Find(clusters, cluster, out var problem) is not { } match)
            {
                return problem!;
            }

            selected = [match];
        }

        return TypedResults.Ok(await coverage.GetAsync(selected, cancellationToken));
    }
}
