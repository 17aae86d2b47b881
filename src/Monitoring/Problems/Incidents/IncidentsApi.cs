using System.Data.Common;
using System.Security.Claims;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Safety;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;

namespace Jarvis.Monitoring.Problems;

/// <summary>The latest incidents, newest first.</summary>
public sealed record IncidentList(IReadOnlyList<Incident> Items);

/// <summary>An incident and its events, oldest first.</summary>
public sealed record IncidentDetails(Incident Incident, IReadOnlyList<EventView> Events);

/// <summary>The approval request for a proposed fix. Read and decide it under <c>/api/approvals</c>.</summary>
public sealed record PlannedFix(string ApprovalId, DateTimeOffset ExpiresAt, string Description);

/// <summary>Endpoints for incidents.</summary>
internal static class IncidentsApi
{
    [Limit("Incidents that the API lists")]
    private const int MaxListed = 200;

    private const int MaxEvents = 500;

    public static void MapIncidentsApi(this IEndpointRouteBuilder app)
    {
        var incidents = app.MapGroup("/api/incidents")
            .WithTags("Monitoring")
            .AddEndpointFilter(HandleStoreErrorsAsync)
            .WithMetadata(new RequestSizeLimitAttribute(8 * 1024))
            .ProducesProblem(503);
        incidents
            .MapGet("", ListAsync)
            .AllowScoped()
            .RequireAuthorization("viewer")
            .WithSummary("Lists the diagnoses and fixes of the latest problems.");
        incidents
            .MapGet("/{id}", GetAsync)
            .AllowScoped()
            .RequireAuthorization("viewer")
            .ProducesProblem(404)
            .WithSummary("Returns an incident and its events.");
        incidents
            .MapPost("/{id}/plan", PlanAsync)
            .RequireAuthorization("operator")
            .ProducesProblem(404)
            .ProducesProblem(409)
            .WithSummary("Plans the incident's fix against the current state and requests approval for it.");
    }

    private static async Task<Ok<IncidentList>> ListAsync(
        IncidentStore incidentStore,
        ClaimsPrincipal user,
        string? cluster,
        CancellationToken cancellationToken
    )
    {
        var items = await incidentStore.Entries.ListAsync(cluster, null, null, MaxListed, cancellationToken);
        return TypedResults.Ok(new IncidentList([.. items.Select(incident => ShowTo(user, incident))]));
    }

    private static async Task<Results<Ok<IncidentDetails>, ProblemHttpResult>> GetAsync(
        string id,
        IncidentStore incidentStore,
        EventLog events,
        ClaimsPrincipal user,
        CancellationToken cancellationToken
    )
    {
        if (await incidentStore.Entries.FindAsync(id, cancellationToken) is not { } incident)
        {
            return ApiError
                .NotFound("INCIDENT_UNKNOWN", "The incident does not exist, or its history has expired.")
                .ToProblem();
        }

        var page = await events.ReadAsync(
            new()
            {
                Correlation = id,
                Limit = MaxEvents,
                Audience = EventAudience.Everyone,
            },
            cancellationToken
        );
        // The response contains the current incident, so the events omit their copies of it.
        return TypedResults.Ok(
            new IncidentDetails(
                ShowTo(user, incident),
                [.. page.Items.Reverse().Select(r => EventView.From(r) with { Data = null })]
            )
        );
    }

    /// <summary>The arguments of a proposed fix come from a runbook, which only operators can read.</summary>
    private static Incident ShowTo(ClaimsPrincipal user, Incident incident) =>
        incident.Proposal is { } proposal && !EventAudience.From(user).IsOperator
            ? incident with
            {
                Proposal = proposal with { Arguments = "{}" },
            }
            : incident;

    private static async Task<Results<Ok<PlannedFix>, ProblemHttpResult>> PlanAsync(
        string id,
        FixProposalService proposalService,
        ClaimsPrincipal user,
        ICallerResolver callerResolver,
        CancellationToken cancellationToken
    )
    {
        var planned = await proposalService.PlanAsync(
            id,
            callerResolver.ResolveOperator(user)!.User,
            cancellationToken
        );
        return planned.Value is { } approval
            ? TypedResults.Ok(new PlannedFix(approval.Id, approval.ExpiresAt, approval.Plan.Summary))
            : planned.Error!.ToProblem();
    }

    /// <summary>Endpoint filter that turns storage failures into 503 responses.</summary>
    internal static async ValueTask<object?> HandleStoreErrorsAsync(
        EndpointFilterInvocationContext context,
        EndpointFilterDelegate next
    )
    {
        try
        {
            return await next(context);
        }
        catch (Exception e)
            when (e
                    is DbException
                        or EventStoreUnavailableException
                        or EventLogUnavailableException
                        or StoreUnavailableException
            )
        {
            return ApiError
                .Unavailable(
                    "MONITORING_UNAVAILABLE",
                    $"Nothing was changed: incident data is unavailable. {StorageFailure.Describe(e) ?? e.Message}"
                )
                .ToProblem();
        }
    }
}
