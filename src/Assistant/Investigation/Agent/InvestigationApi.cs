using System.Security.Claims;
using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Core;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Jarvis.Assistant.Investigation;

/// <summary>An incident's running or latest investigation, or null if it has none.</summary>
public sealed record InvestigationResponse(InvestigationResult? Investigation);

/// <summary>Endpoints for the investigation of an incident.</summary>
internal static class InvestigationApi
{
    public static void MapInvestigationApi(this IEndpointRouteBuilder app)
    {
        var group = app.MapGroup("/api/incidents")
            .WithTags("Monitoring")
            .AddEndpointFilter(IncidentsApi.HandleStoreErrorsAsync)
            .ProducesProblem(404)
            .ProducesProblem(503);
        group
            .MapGet("/{id}/investigation", GetAsync)
            .RequireAuthorization("viewer")
            .WithSummary("Returns the running or latest investigation of an incident.");
        group
            .MapPost("/{id}/investigation", StartAsync)
            .RequireAuthorization("operator")
            .ProducesProblem(409)
            .WithSummary("Starts an investigation of an incident, unless one is running.");
    }

    private static async Task<Results<Ok<InvestigationResponse>, ProblemHttpResult>> GetAsync(
        string id,
        IncidentStore incidents,
        InvestigationWorker worker,
        ClaimsPrincipal user,
        ICallerResolver callerResolver,
        CancellationToken cancellationToken
    )
    {
        if (await incidents.Entries.FindAsync(id, cancellationToken) is null)
        {
            return IncidentNotFound();
        }

        var result = await worker.FindAsync(id, cancellationToken);
        return TypedResults.Ok(new InvestigationResponse(result?.LimitTo(callerResolver.ResolveOperator(user))));
    }

    private static async Task<Results<Accepted<InvestigationResponse>, ProblemHttpResult>> StartAsync(
        string id,
        IncidentStore incidents,
        InvestigationWorker worker,
        LiveClusters clusters,
        ClaimsPrincipal user,
        ICallerResolver callerResolver,
        CancellationToken cancellationToken
    )
    {
        if (await incidents.Entries.FindAsync(id, cancellationToken) is not { } incident)
        {
            return IncidentNotFound();
        }

        if (clusters.Find(incident.Cluster) is null)
        {
            return ApiError
                .Conflict("CLUSTER_UNKNOWN", $"Cannot investigate: the cluster {incident.Cluster} was removed.")
                .ToProblem();
        }

        var caller = callerResolver.ResolveModel(user)!;
        if (worker.Start(incident, caller) is not { } result)
        {
            return ApiError
                .Conflict(
                    "INVESTIGATION_BUSY",
                    $"The limit of {InvestigationWorker.MaxPerUser} investigations per user, or {InvestigationWorker.MaxQueued} "
                        + "waiting in total, has been reached. Try again in a few minutes."
                )
                .ToProblem();
        }

        // The request may have joined another user's investigation.
        var response = new InvestigationResponse(result.LimitTo(caller));
        return TypedResults.Accepted($"/api/incidents/{incident.Id}/investigation", response);
    }

    private static ProblemHttpResult IncidentNotFound() =>
        ApiError.NotFound("INCIDENT_UNKNOWN", "The incident does not exist or has expired.").ToProblem();
}
