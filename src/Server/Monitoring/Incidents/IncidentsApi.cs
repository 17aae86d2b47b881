using System.ComponentModel.DataAnnotations;
using System.Data.Common;
using System.Security.Claims;
using Jarvis.Safety;
using Jarvis.Server.Events;
using Jarvis.Server.Monitoring.Alerts;
using Jarvis.Server.Monitoring.Problems;
using Jarvis.Server.Monitoring.Remediation;
using Jarvis.Server.Monitoring.Storage;
using Jarvis.Server.Platform.Callers;
using Jarvis.Server.Platform.Http;
using Jarvis.Server.Platform.Persistence;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;

namespace Jarvis.Server.Monitoring.Incidents;

/// <summary>
/// A page of incidents, newest first, without their evidence. Pass <c>Next</c> as <c>before</c> to get the next page.
/// </summary>
public sealed record IncidentPage(IReadOnlyList<Incident> Items, string? Next);

/// <summary>An incident and its events, oldest first.</summary>
public sealed record IncidentDetails(Incident Incident, IReadOnlyList<EventView> Events);

/// <summary>The approval request for a proposed fix. Read and decide it under <c>/api/approvals</c>.</summary>
public sealed record PlannedFix(string ApprovalId, DateTimeOffset ExpiresAt, string Description);

/// <summary>Endpoints for incidents.</summary>
internal static class IncidentsApi
{
    private const int MaxPageSize = 200;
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
            .ProducesProblem(400)
            .WithSummary(
                "Lists incidents, newest first. The state filter is open, resolved or another incident state."
            );
        incidents
            .MapGet("/{id}", GetAsync)
            .AllowScoped()
            .RequireAuthorization("viewer")
            .ProducesProblem(404)
            .WithSummary("Returns an incident and its events.");
        incidents
            .MapPost("/{id}/acknowledge", AcknowledgeAsync)
            .AllowScoped()
            .RequireAuthorization("operator")
            .ProducesProblem(404)
            .WithSummary("Acknowledges an incident and stops its reminders.");
        incidents
            .MapPost("/{id}/silence", SilenceAsync)
            .AllowScoped()
            .RequireAuthorization("operator")
            .ProducesProblem(404)
            .WithSummary("Silences notifications for an incident for a given time.");
        incidents
            .MapPost("/{id}/plan", PlanAsync)
            .RequireAuthorization("operator")
            .ProducesProblem(404)
            .ProducesProblem(409)
            .WithSummary("Plans the incident's fix against the current state and requests approval for it.");
    }

    private static async Task<Results<Ok<IncidentPage>, ProblemHttpResult>> ListAsync(
        IncidentStore incidentStore,
        ClaimsPrincipal user,
        string? cluster,
        string? state,
        [MaxLength(64)] string? before,
        [Range(1, MaxPageSize)] int? limit,
        CancellationToken cancellationToken
    )
    {
        IncidentState? stateFilter = null;
        if (
            state is not (null or "open")
            && (
                stateFilter = Enum.GetValues<IncidentState>()
                    .Cast<IncidentState?>()
                    .FirstOrDefault(s => s.ToString()!.Equals(state, StringComparison.OrdinalIgnoreCase))
            )
                is null
        )
        {
            return ApiError
                .BadRequest(
                    "INCIDENT_STATE",
                    $"state must be one of: open (all unresolved incidents), "
                        + $"{string.Join(", ", Enum.GetNames<IncidentState>().Skip(1).Select(n => n.ToLowerInvariant()))}."
                )
                .ToProblem();
        }

        var pageSize = limit ?? 50;
        bool? open = stateFilter switch
        {
            IncidentState.Resolved => false,
            null when state is null => null,
            _ => true,
        };
        var items = await incidentStore.Entries.ListAsync(cluster, open, before, pageSize, cancellationToken);
        return TypedResults.Ok(
            new IncidentPage(
                [
                    .. items
                        .Where(i => stateFilter is null or IncidentState.Resolved || i.State == stateFilter)
                        .Select(i => ShowTo(user, i) with { Evidence = [] }),
                ],
                items.Count == pageSize ? items[^1].Id : null
            )
        );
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
            return IncidentNotFound();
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

    private static async Task<Results<Ok<Incident>, ProblemHttpResult>> AcknowledgeAsync(
        string id,
        AcknowledgeRequest? request,
        IncidentStore incidentStore,
        ProblemActions actions,
        ClaimsPrincipal user,
        ICallerResolver callerResolver,
        CancellationToken cancellationToken
    ) =>
        incidentStore.FindOpen(id) is { } incident
        && await actions.AcknowledgeAsync(
            id,
            callerResolver.ResolveOperator(user)!.User,
            request?.Reason,
            cancellationToken
        )
            ? TypedResults.Ok(incidentStore.FindOpen(id) ?? incident)
            : IncidentNotFound();

    private static async Task<Results<Ok<Incident>, ProblemHttpResult>> SilenceAsync(
        string id,
        SilenceRequest request,
        IncidentStore incidentStore,
        ProblemActions actions,
        TimeProvider time,
        ClaimsPrincipal user,
        ICallerResolver callerResolver,
        CancellationToken cancellationToken
    ) =>
        incidentStore.FindOpen(id) is { } incident
        && await actions.SilenceAsync(
            id,
            request.GetEnd(time),
            callerResolver.ResolveOperator(user)!.User,
            request.Reason,
            cancellationToken
        )
            ? TypedResults.Ok(incidentStore.FindOpen(id) ?? incident)
            : IncidentNotFound();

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

    private static ProblemHttpResult IncidentNotFound() =>
        ApiError.NotFound("INCIDENT_UNKNOWN", "The incident does not exist or has been resolved.").ToProblem();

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
