using System.ComponentModel.DataAnnotations;
using System.Security.Claims;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;

namespace Jarvis.Monitoring.Problems;

/// <summary>
/// The unfixed recommendations, most important first, and each cluster's latest report. <c>lastCheckAt</c> is when the last health
/// check finished, or null before the first.
/// </summary>
public sealed record RecommendationPage(
    IReadOnlyList<Recommendation> Items,
    DateTimeOffset? LastCheckAt,
    IReadOnlyList<HealthScanReport> Reports
);

/// <summary>A decision on a recommendation. The reason for a dismissal is stored.</summary>
public sealed record RecommendationDecision(RecommendationState State, [property: MaxLength(300)] string? Reason);

/// <summary>Endpoints for health checks and their recommendations.</summary>
internal static class RecommendationsApi
{
    public static void MapRecommendationsApi(this IEndpointRouteBuilder app)
    {
        var recommendations = app.MapGroup("/api/findings")
            .WithTags("Monitoring")
            .AddEndpointFilter(AlertsApi.HandleStoreErrorsAsync)
            .WithMetadata(new RequestSizeLimitAttribute(8 * 1024))
            .ProducesProblem(503);
        recommendations
            .MapGet("", ListAsync)
            .AllowScoped()
            .RequireAuthorization("viewer")
            .WithSummary("Lists the open recommendations of the latest health checks.");
        recommendations
            .MapPost("/{id}/decide", DecideAsync)
            .RequireAuthorization("operator")
            .ProducesProblem(400)
            .ProducesProblem(404)
            .WithSummary("Accepts or dismisses a recommendation.");
        recommendations
            .MapPost("/round", StartScan)
            .RequireAuthorization("operator")
            .ProducesProblem(409)
            .WithSummary("Starts a health check now.");
    }

    private static async Task<Ok<RecommendationPage>> ListAsync(
        HealthScanWorker scanWorker,
        HealthScanReporter reports,
        LiveClusters clusters,
        [MaxLength(64)] string? cluster,
        CancellationToken cancellationToken
    )
    {
        // Loads the stored recommendations if no health check has run since the start.
        await scanWorker.Recommendations.TryCatchUpAsync(cancellationToken);
        List<(LiveCluster Cluster, HealthScanReport Report)> stored = [];
        foreach (var liveCluster in clusters.All.Where(c => (cluster is null || c.Key == cluster) && c.CanSeeAll()))
        {
            if (await reports.GetLatestAsync(liveCluster.Key, cancellationToken) is { } report)
            {
                stored.Add((liveCluster, report));
            }
        }

        await scanWorker.Recommendations.WaitForWritesAsync(cancellationToken);
        var current = scanWorker.ListCurrent().ToList();
        var latestReports = stored.ConvertAll(latest => reports.Render(latest.Report, latest.Cluster, current));
        return TypedResults.Ok(
            new RecommendationPage(
                [
                    .. current
                        .Where(f => cluster is null || f.Cluster == cluster)
                        .OrderBy(f => f.State)
                        .ThenBy(f => f.Rank)
                        .ThenBy(f => f.FoundAt)
                        .ThenBy(f => f.Id, StringComparer.Ordinal),
                ],
                scanWorker.LastCompletedAt ?? (latestReports.Count == 0 ? null : latestReports.Max(r => r.At)),
                latestReports
            )
        );
    }

    private static async Task<Results<Ok<Recommendation>, ProblemHttpResult>> DecideAsync(
        string id,
        RecommendationDecision decision,
        HealthScanWorker scanWorker,
        ClaimsPrincipal user,
        CancellationToken cancellationToken
    )
    {
        if (decision.State is not (RecommendationState.Accepted or RecommendationState.Dismissed))
        {
            return ApiError.BadRequest("RECOMMENDATION_STATE", "state must be accepted or dismissed.").ToProblem();
        }

        if (decision.State is RecommendationState.Dismissed && string.IsNullOrWhiteSpace(decision.Reason))
        {
            return ApiError
                .BadRequest("RECOMMENDATION_REASON", "A reason is required to dismiss a recommendation.")
                .ToProblem();
        }

        return
            await scanWorker.DecideAsync(
                id,
                decision.State,
                decision.Reason?.Trim(),
                user.Identity!.Name!,
                cancellationToken
            )
                is { } updated
            ? TypedResults.Ok(updated)
            : ApiError
                .NotFound("RECOMMENDATION_UNKNOWN", "The recommendation does not exist or has been fixed.")
                .ToProblem();
    }

    private static Results<Accepted, ProblemHttpResult> StartScan(HealthScanWorker scanWorker) =>
        scanWorker.TryRequestScan()
            ? TypedResults.Accepted("/api/findings")
            : ApiError.Conflict("ROUND_RUNS", "A health check is already running.").ToProblem();
}
