using System.Security.Claims;
using Jarvis.Server.Notifications;
using Jarvis.Server.Platform.Callers;
using Jarvis.Server.Platform.Http;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Jarvis.Server.Assistant.StandingRequests;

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
            .WithSummary("Cancels one of your standing requests.");
        requests
            .MapDelete("/reminders/{id:long}", CancelReminderAsync)
            .RequireAuthorization("viewer")
            .AllowScoped()
            .ProducesProblem(404)
            .WithSummary("Cancels one of your reminders.");
    }

    private static async Task<Results<Ok<StandingRequestList>, ProblemHttpResult>> ListAsync(
        ClaimsPrincipal user,
        ICallerResolver callers,
        StandingRequestService requests,
        ReminderStore reminders,
        CancellationToken cancellationToken
    )
    {
        if (callers.ResolveOperator(user) is not { } caller)
        {
            return NotSignedIn;
        }

        var items = await requests.ListAsync(caller, cancellationToken);
        items.AddRange(
            from reminder in await reminders.ListAsync(cancellationToken)
            where reminder.By == caller.User
            select new StandingRequestView(
                reminder.Id,
                StandingRequestKind.Reminder,
                reminder.Text,
                null,
                reminder.At,
                reminder.At,
                null
            )
        );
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
            : NotFound("standing request", id);
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> CancelReminderAsync(
        long id,
        ClaimsPrincipal user,
        ICallerResolver callers,
        ReminderStore reminders,
        CancellationToken cancellationToken
    )
    {
        if (callers.ResolveOperator(user) is not { } caller)
        {
            return NotSignedIn;
        }

        if (!(await reminders.ListAsync(cancellationToken)).Any(r => r.Id == id && r.By == caller.User))
        {
            return NotFound("reminder", id);
        }

        await reminders.RemoveAsync(id, cancellationToken);
        return TypedResults.NoContent();
    }

    private static ProblemHttpResult NotFound(string noun, long id) =>
        ApiError.NotFound("STANDING_REQUEST_NOT_FOUND", $"You have no {noun} {id}. It may have ended.").ToProblem();
}
