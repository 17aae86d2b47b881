using System.ComponentModel.DataAnnotations;
using System.Security.Claims;
using System.Text.Json.Serialization;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;

namespace Jarvis.Monitoring.Problems;

/// <summary>The reason is shown with the problem.</summary>
public sealed record AcknowledgeRequest([property: MaxLength(ProblemActions.MaxReasonLength)] string? Reason = null);

/// <summary>How long to suppress notifications. Null ends the silence. The reason is shown with the problem.</summary>
public sealed record SilenceRequest(
    [property: JsonRequired, Range(1, 43_200)] int? Minutes,
    [property: MaxLength(ProblemActions.MaxReasonLength)] string? Reason = null
)
{
    internal DateTimeOffset? GetEnd(TimeProvider time) =>
        Minutes is { } minutes ? time.GetUtcNow().AddMinutes(minutes) : null;
}

/// <summary>Endpoints for problems.</summary>
internal static class ProblemsApi
{
    [Limit("Open problems in one response")]
    private const int MaxListed = 500;

    public static void MapProblemsApi(this IEndpointRouteBuilder app)
    {
        var problems = app.MapGroup("/api/problems")
            .WithTags("Monitoring")
            .AddEndpointFilter(IncidentsApi.HandleStoreErrorsAsync)
            .WithMetadata(new RequestSizeLimitAttribute(8 * 1024))
            .ProducesProblem(404)
            .ProducesProblem(503);
        problems
            .MapGet("", ListAsync)
            .AllowScoped()
            .RequireAuthorization("viewer")
            .ProducesProblem(400)
            .WithSummary("Lists open problems, worst first, or with state=resolved the latest that ended.");
        problems
            .MapGet("/{id}", GetAsync)
            .AllowScoped()
            .RequireAuthorization("viewer")
            .WithSummary("Returns a problem and its history, by its own ID or that of an alert or incident.");
        problems
            .MapGet("/{id}/dependents", GetDependentsAsync)
            .AllowScoped()
            .RequireAuthorization("viewer")
            .ProducesProblem(409)
            .WithSummary("Returns the storages and guests that depend on the target of a problem.");
        problems
            .MapPost("/{id}/acknowledge", AcknowledgeAsync)
            .AllowScoped()
            .RequireAuthorization("operator")
            .WithSummary("Acknowledges a problem and stops its reminders.");
        problems
            .MapPost("/{id}/silence", SilenceAsync)
            .AllowScoped()
            .RequireAuthorization("operator")
            .WithSummary("Silences notifications for a problem for a given time.");
    }

    private static async Task<Results<Ok<ProblemPage>, ProblemHttpResult>> ListAsync(
        ProblemService problems,
        FixProposalService proposals,
        LiveClusters clusters,
        [MaxLength(64)] string? cluster,
        [MaxLength(300)] string? target,
        string? state,
        CancellationToken cancellationToken
    )
    {
        if (state is not (null or "open" or "resolved"))
        {
            return ApiError.BadRequest("PROBLEM_STATE", "state must be open or resolved.").ToProblem();
        }

        LiveCluster? selected = null;
        if (!string.IsNullOrEmpty(cluster))
        {
            (selected, var lookupError) = ClusterApi.Find(clusters, cluster);
            if (selected is null)
            {
                return lookupError!.ToProblem();
            }
        }

        var all = state is "resolved"
            ? await problems.ListResolvedAsync(selected, cancellationToken)
            : await problems.ListOpenAsync(selected, cancellationToken);
        var items = all.Where(p => target is null || p.Affected.Any(IsTarget)).ToList();
        return TypedResults.Ok(
            new ProblemPage([.. items.Take(MaxListed).Select(proposals.ApplyApproval)], items.Count, problems.Error)
        );

        // A VMID can occur in several clusters.
        bool IsTarget(AffectedResource resource) =>
            resource.Target == target
            && !resource.IsReplaced
            && (selected is null || resource.Cluster == selected.Key || Alert.IsDeviceCluster(resource.Cluster));
    }

    private static async Task<Results<Ok<ProblemHistory>, ProblemHttpResult>> GetAsync(
        string id,
        ProblemService problems,
        FixProposalService proposals,
        CancellationToken cancellationToken
    ) =>
        await problems.FindAsync(id, cancellationToken) is { } history
            ? TypedResults.Ok(history with { Problem = proposals.ApplyApproval(history.Problem) })
            : NotFound();

    private static async Task<Results<Ok<DependencyReport>, ProblemHttpResult>> GetDependentsAsync(
        string id,
        ProblemService problems,
        ProblemDependents dependents,
        CancellationToken cancellationToken
    ) =>
        await problems.FindAsync(id, cancellationToken) is { } history
            ? LookupApi.ToHttpResult(await dependents.GetAsync(history.Problem, cancellationToken))
            : NotFound();

    private static async Task<Results<Ok<Problem>, ProblemHttpResult>> AcknowledgeAsync(
        string id,
        AcknowledgeRequest? request,
        ProblemActions actions,
        ProblemService problems,
        ClaimsPrincipal user,
        CancellationToken cancellationToken
    ) =>
        await actions.AcknowledgeAsync(id, user.Identity!.Name!, request?.Reason, cancellationToken)
        && await problems.FindAsync(id, cancellationToken) is { } updated
            ? TypedResults.Ok(updated.Problem)
            : NotOpen();

    private static async Task<Results<Ok<Problem>, ProblemHttpResult>> SilenceAsync(
        string id,
        SilenceRequest request,
        ProblemActions actions,
        ProblemService problems,
        TimeProvider time,
        ClaimsPrincipal user,
        CancellationToken cancellationToken
    ) =>
        await actions.SilenceAsync(id, request.GetEnd(time), user.Identity!.Name!, request.Reason, cancellationToken)
        && await problems.FindAsync(id, cancellationToken) is { } updated
            ? TypedResults.Ok(updated.Problem)
            : NotOpen();

    private static ProblemHttpResult NotFound() =>
        ApiError.NotFound("PROBLEM_UNKNOWN", "The problem does not exist, or its history has expired.").ToProblem();

    private static ProblemHttpResult NotOpen() =>
        ApiError.NotFound("PROBLEM_UNKNOWN", "The problem has ended, or it sends no notifications.").ToProblem();
}
