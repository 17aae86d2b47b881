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

    /// <summary>For an endpoint that needs a recent sign-in only for some requests. Returns the error, or null.</summary>
    public static async Task<ApiError?> CheckAsync(HttpContext http)
    {
        var now = http.RequestServices.GetRequiredService<TimeProvider>().GetUtcNow();
        var session = CurrentUser.From(http.User) is { } user
            ? await http
                .RequestServices.GetRequiredService<SessionService>()
                .FindAsync(user.Session, http.RequestAborted)
            : null;
        if (session is null || now - session.AuthenticatedAt > TimeSpan.FromMinutes(MaxAgeMinutes))
        {
            return ApiError.Forbidden(
                "PASSWORD_NEEDED",
                $"Confirm your identity to continue. A confirmation is valid for {MaxAgeMinutes} minutes."
            );
        }

        // A long download must not outlive its session.
        http.Response.RegisterForDispose(session.Ended.Register(http.Abort));
        return null;
    }

    private static async ValueTask<object?> InvokeAsync(
        EndpointFilterInvocationContext context,
        EndpointFilterDelegate next
    ) => await CheckAsync(context.HttpContext) is { } error ? error.ToProblem() : await next(context);
}
