using Jarvis.Server.Auth.Sessions;
using Jarvis.Server.Platform.Http;

namespace Jarvis.Server.Auth.Accounts;

/// <summary>Restricts endpoints to administrators who have recently signed in or confirmed their identity.</summary>
internal static class RecentAuthenticationFilter
{
    public const int MaxAgeMinutes = 10;

    /// <summary>Refuses other sessions with <c>PASSWORD_NEEDED</c>, which <c>POST /api/auth/confirm</c> resolves.</summary>
    public static RouteGroupBuilder RequireRecentAdminAuthentication(this RouteGroupBuilder group) =>
        group.RequireAuthorization(Policies.Admin).AddEndpointFilter(InvokeAsync).ProducesProblem(403);

    private static async ValueTask<object?> InvokeAsync(
        EndpointFilterInvocationContext context,
        EndpointFilterDelegate next
    )
    {
        var http = context.HttpContext;
        var now = http.RequestServices.GetRequiredService<TimeProvider>().GetUtcNow();
        var session = CurrentUser.From(http.User) is { } user
            ? await http
                .RequestServices.GetRequiredService<SessionService>()
                .FindAsync(user.Session, http.RequestAborted)
            : null;
        if (session is null || now - session.AuthenticatedAt > TimeSpan.FromMinutes(MaxAgeMinutes))
        {
            return ApiError
                .Forbidden(
                    "PASSWORD_NEEDED",
                    $"Confirm your identity to continue. A confirmation is valid for {MaxAgeMinutes} minutes."
                )
                .ToProblem();
        }

        // A long download must not outlive its session.
        using var registration = session.Ended.Register(http.Abort);
        return await next(context);
    }
}
