using System.ComponentModel.DataAnnotations;
using System.Security.Claims;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Monitoring.Alerts;
using Jarvis.Server.Platform.Callers;
using Jarvis.Server.Platform.Http;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;

namespace Jarvis.Server.Monitoring.HealthChecks;

/// <summary>
/// The unfixed findings, most important first, and each cluster's latest report. <c>lastCheckAt</c> is when the last health
/// check finished, or null before the first.
/// </summary>
public sealed record FindingPage(
    IReadOnlyList<Finding> Items,
    DateTimeOffset? LastCheckAt,
    IReadOnlyList<HealthScanReport> Reports
);

/// <summary>A decision on a finding. The reason for a dismissal is stored.</summary>
public sealed record FindingDecision(FindingState State, [property: MaxLength(300)] string? Reason);

/// <summary>Endpoints for health checks and their findings.</summary>
internal static class FindingsApi
{
    public static void MapFindingsApi(this IEndpointRouteBuilder app)
    {
        var findings = app.MapGroup("/api/findings")
            .WithTags("Monitoring")
            .AddEndpointFilter(AlertsApi.HandleStoreErrorsAsync)
            .WithMetadata(new RequestSizeLimitAttribute(8 * 1024))
            .ProducesProblem(503);
        findings
            .MapGet("", ListAsync)
            .AllowScoped()
            .RequireAuthorization("viewer")
            .WithSummary("Lists the open findings of the latest health checks.");
        findings
            .MapPost("/{id}/decide", DecideAsync)
            .RequireAuthorization("operator")
            .ProducesProblem(400)
            .ProducesProblem(404)
            .WithSummary("Accepts or dismisses a finding.");
        findings
            .MapPost("/round", StartScan)
            .RequireAuthorization("operator")
            .ProducesProblem(409)
            .WithSummary("Starts a health check now.");
    }

    private static async Task<Ok<FindingPage>> ListAsync(
        HealthScanWorker scanWorker,
        HealthScanReporter reports,
        LiveClusters clusters,
        [MaxLength(64)] string? cluster,
        CancellationToken cancellationToken
    )
    {
        // Loads the stored findings if no health check has run since the start.
        await scanWorker.Findings.TryCatchUpAsync(cancellationToken);
        List<HealthScanReport> latestReports = [];
        foreach (var liveCluster in clusters.All.Where(c => (cluster is null || c.Key == cluster) && c.CanSeeAll()))
        {
            if (await reports.GetLatestAsync(liveCluster.Key, cancellationToken) is { } report)
            {
                latestReports.Add(report);
            }
        }

        await scanWorker.Findings.WaitForWritesAsync(cancellationToken);
        return TypedResults.Ok(
            new FindingPage(
                [
                    .. scanWorker
                        .Findings.Open.Where(f => cluster is null || f.Cluster == cluster)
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

    private static async Task<Results<Ok<Finding>, ProblemHttpResult>> DecideAsync(
        string id,
        FindingDecision decision,
        HealthScanWorker scanWorker,
        ClaimsPrincipal user,
        CancellationToken cancellationToken
    )
    {
        if (decision.State is not (FindingState.Accepted or FindingState.Dismissed))
        {
            return ApiError.BadRequest("FINDING_STATE", "state must be accepted or dismissed.").ToProblem();
        }

        if (decision.State is FindingState.Dismissed && string.IsNullOrWhiteSpace(decision.Reason))
        {
            return ApiError.BadRequest("FINDING_REASON", "A reason is required to dismiss a finding.").ToProblem();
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
            : ApiError.NotFound("FINDING_UNKNOWN", "The finding does not exist or has been fixed.").ToProblem();
    }

    private static Results<Accepted, ProblemHttpResult> StartScan(HealthScanWorker scanWorker) =>
        scanWorker.TryRequestScan()
            ? TypedResults.Accepted("/api/findings")
            : ApiError.Conflict("ROUND_RUNS", "A health check is already running.").ToProblem();
}
