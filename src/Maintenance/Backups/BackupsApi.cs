using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Core;
using Jarvis.Safety;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Jarvis.Maintenance.Backups;

/// <summary>The <c>/api/backups</c> endpoints.</summary>
internal static class BackupsApi
{
    public static void MapBackups(this IEndpointRouteBuilder app)
    {
        app.MapGet("/api/backups/coverage", GetCoverageAsync)
            .AllowScoped()
            .WithCompression()
            .WithTags("Backups")
            .RequireAuthorization("viewer")
            .AddEndpointFilter(AlertsApi.HandleStoreErrorsAsync)
            .ProducesProblem(404)
            .ProducesProblem(503)
            .WithSummary("Lists the backup state of every guest, worst first.");
        app.MapGet("/api/backups/jobs", GetJobsAsync)
            .AllowScoped(ScopeAccess.WholeClusters)
            .WithTags("Backups")
            .RequireAuthorization("viewer")
            .ProducesProblem(404)
            .WithSummary("Lists the scheduled backup jobs.");
    }

    private static async Task<Results<Ok<BackupCoverage>, ProblemHttpResult>> GetCoverageAsync(
        string? cluster,
        LiveClusters clusters,
        BackupCoverageService coverage,
        CancellationToken cancellationToken
    )
    {
        var (selected, lookupError) = SelectClusters(clusters, cluster);
        if (selected is null)
        {
            return lookupError!.ToProblem();
        }

        return TypedResults.Ok(await coverage.GetAsync(selected, cancellationToken));
    }

    private static async Task<Results<Ok<BackupJobList>, ProblemHttpResult>> GetJobsAsync(
        string? cluster,
        LiveClusters clusters,
        BackupJobService jobs,
        CancellationToken cancellationToken
    )
    {
        var (selected, lookupError) = SelectClusters(clusters, cluster);
        if (selected is null)
        {
            return lookupError!.ToProblem();
        }

        return TypedResults.Ok(await jobs.ListAsync(selected, cancellationToken));
    }

    private static Result<IReadOnlyList<LiveCluster>, ApiError> SelectClusters(LiveClusters clusters, string? key)
    {
        if (string.IsNullOrEmpty(key))
        {
            return new(value: clusters.All);
        }

        var cluster = ClusterApi.Find(clusters, key);
        return cluster.Failed ? new(error: cluster.Error) : new(value: [cluster.Value]);
    }
}
