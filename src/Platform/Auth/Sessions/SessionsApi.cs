using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Jarvis.Platform.Auth;

/// <summary>The <c>/api/auth/sessions</c> endpoints: list and revoke sessions.</summary>
internal static class SessionsApi
{
    public static void MapSessionsApi(this IEndpointRouteBuilder app)
    {
        var sessions = app.MapGroup("/api/auth/sessions").WithTags("auth").RequireAuthorization(Policies.Viewer);
        sessions.MapGet("/", ListAsync).AllowScoped().ProducesProblem(403);
        sessions.MapDelete("/{id:guid}", EndAsync).AllowScoped().ProducesProblem(404);
        sessions.MapDelete("/", EndOthersAsync).AllowScoped();
    }

    private static async Task<Results<Ok<IReadOnlyList<SessionView>>, ForbidHttpResult>> ListAsync(
        bool? all,
        CurrentUser user,
        SessionService sessionService,
        CancellationToken cancellationToken
    )
    {
        if (all == true && user.Role < AccountRole.Admin)
        {
            return TypedResults.Forbid();
        }

        var active = await sessionService.ListAsync(cancellationToken);
        return TypedResults.Ok<IReadOnlyList<SessionView>>([
            .. active
                .Where(s => all == true || IsOwn(s, user))
                .OrderByDescending(s => s.LastSeenAt)
                .Select(s => SessionView.From(s, user)),
        ]);
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> EndAsync(
        Guid id,
        CurrentUser user,
        SessionService sessionService,
        EventLog events,
        AuthCookies cookies,
        HttpContext context,
        CancellationToken cancellationToken
    )
    {
        if (
            await sessionService.FindAsync(id, cancellationToken) is not { } session
            || !IsOwn(session, user) && user.Role < AccountRole.Admin
        )
        {
            return AuthApi.Problem(
                404,
                "SESSION_UNKNOWN",
                "Session not found",
                "The session has already ended, or belongs to another user."
            );
        }

        await sessionService.EndAsync(id, $"revoked by {user.Name}");
        events.PostUserEvent(
            "session.revoked",
            Severity.Warning,
            user.Name,
            $"{user.Name} ended a session of {session.User} from {session.Row.Address}"
        );
        if (id == user.Session)
        {
            cookies.Clear(context);
        }

        return TypedResults.NoContent();
    }

    private static async Task<NoContent> EndOthersAsync(
        CurrentUser user,
        SessionService sessionService,
        EventLog events
    )
    {
        var ended = await sessionService.EndWhereAsync(
            s => IsOwn(s, user) && s.Id != user.Session,
            $"revoked by {user.Name}"
        );
        if (ended > 0)
        {
            events.PostUserEvent(
                "session.revoked",
                Severity.Warning,
                user.Name,
                $"{user.Name} ended all their other sessions ({ended})"
            );
        }

        return TypedResults.NoContent();
    }

    private static bool IsOwn(ActiveSession session, CurrentUser user) =>
        session.Id == user.Session || session.User == user.Name && !session.IsWall && !user.Wall;
}

/// <summary>An active session.</summary>
/// <param name="Id">The ID used to end the session.</param>
/// <param name="User">The account name, or <c>wall:NAME</c>.</param>
/// <param name="StartedAt">The time of the sign-in.</param>
/// <param name="SeenAt">The time of the last request.</param>
/// <param name="ExpiresAt">When the session expires unless it is renewed.</param>
/// <param name="Address">The IP address of the sign-in.</param>
/// <param name="Agent">The browser's user agent.</param>
/// <param name="Current">Whether this is the session of the current request.</param>
/// <param name="Wall">Whether this is a wall display.</param>
public sealed record SessionView(
    Guid Id,
    string User,
    DateTimeOffset StartedAt,
    DateTimeOffset SeenAt,
    DateTimeOffset ExpiresAt,
    string Address,
    string Agent,
    bool Current,
    bool Wall
)
{
    internal static SessionView From(ActiveSession session, CurrentUser user) =>
        new(
            session.Id,
            session.User,
            session.Row.CreatedAt,
            session.LastSeenAt,
            session.ExpiresAt,
            session.Row.Address,
            session.Row.UserAgent,
            session.Id == user.Session,
            session.IsWall
        );
}
