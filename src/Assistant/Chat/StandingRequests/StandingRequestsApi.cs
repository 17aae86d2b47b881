using System.Security.Claims;
using Jarvis.Platform.Core;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Jarvis.Assistant.Chat;

/// <summary>
/// The endpoints that list and cancel a user's own standing requests and reminders. They work for viewers, and while the
/// kill switch is on. Tools create both.
/// </summary>
internal static class StandingRequestsApi
{
    private static ProblemHttpResult NotSignedIn =>
        ApiError.Forbidden("STANDING_REQUEST_USER", "Sign in to manage standing requests.").ToProblem();

    public static void MapStandingRequests(this IEndpointRouteBuilder app)
    {
        var requests = app.MapGroup("/api/standing-requests")
            .WithTags("Standing requests")
            .ProducesProblem(403)
            .ProducesProblem(503);
        requests
            .MapGet("", ListAsync)
            .RequireAuthorization("viewer")
            .AllowScoped()
            .WithSummary("Lists your standing requests and reminders, the next one that is due first.");
        requests
            .MapDelete("/{id:long}", CancelAsync)
            .RequireAuthorization("viewer")
            .AllowScoped()
            .ProducesProblem(404)
            .WithSummary("Cancels one of your standing requests or reminders.");
    }

    private static async Task<Results<Ok<StandingRequestList>, ProblemHttpResult>> ListAsync(
        ClaimsPrincipal user,
        ICallerResolver callers,
        StandingRequestService requests,
        CancellationToken cancellationToken
    )
    {
        if (callers.ResolveOperator(user) is not { } caller)
        {
            return NotSignedIn;
        }

        var items = await requests.ListAsync(caller, cancellationToken);
        return TypedResults.Ok(new StandingRequestList([.. items.OrderBy(item => item.NextRunAt ?? item.ExpiresAt)]));
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> CancelAsync(
        long id,
        ClaimsPrincipal user,
        ICallerResolver callers,
        StandingRequestService requests,
        CancellationToken cancellationToken
    )
    {
        if (callers.ResolveOperator(user) is not { } caller)
        {
            return NotSignedIn;
        }

        return await requests.CancelAsync(id, caller, cancellationToken)
            ? TypedResults.NoContent()
            : ApiError
                .NotFound("STANDING_REQUEST_NOT_FOUND", $"You have no standing request {id}. It may have ended.")
                .ToProblem();
    }
}
