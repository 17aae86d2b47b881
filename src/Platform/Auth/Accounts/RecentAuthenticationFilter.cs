using Jarvis.Platform.Core;

namespace Jarvis.Platform.Auth;

/// <summary>Restricts endpoints to users who have recently signed in or confirmed their identity.</summary>
internal static class RecentAuthenticationFilter
{
    [Limit("Time for which a sign-in counts as recent")]
    public const int MaxAgeMinutes = 10;

    private static ApiError ConfirmationNeeded =>
        ApiError.Forbidden(
            "PASSWORD_NEEDED",
            $"Confirm your identity to continue. A confirmation is valid for {MaxAgeMinutes} minutes."
        );

    /// <summary>Refuses other sessions with <c>PASSWORD_NEEDED</c>, which <c>POST /api/auth/confirm</c> resolves.</summary>
    public static RouteGroupBuilder RequireRecentAdminAuthentication(this RouteGroupBuilder group) =>
        group.RequireAuthorization(Policies.Admin).AddEndpointFilter(InvokeAsync).ProducesProblem(403);

    /// <summary>
    /// For an endpoint that grants or changes access that outlives the session. Unlike
    /// <see cref="RequireRecentAdminAuthentication"/>, it follows the <see cref="SignInPolicy"/>, and accepts the access
    /// token of a sign-in until it expires, so that scripts need no confirmation.
    /// </summary>
    public static RouteHandlerBuilder RequireRecentSignIn(this RouteHandlerBuilder endpoint) =>
        endpoint
            .AddEndpointFilter(
                async (context, next) =>
                    await IsAllowedByPolicyAsync(context.HttpContext)
                        ? await next(context)
                        : ConfirmationNeeded.ToProblem()
            )
            .ProducesProblem(403);

    /// <summary>For an endpoint that needs a recent sign-in only for some requests. Returns the error, or null.</summary>
    public static async Task<ApiError?> CheckAsync(HttpContext http)
    {
        if (await FindRecentSessionAsync(http) is not { } session)
        {
            return ConfirmationNeeded;
        }

        // A long download must not outlive its session.
        http.Response.RegisterForDispose(session.Ended.Register(http.Abort));
        return null;
    }

    private static async Task<bool> IsAllowedByPolicyAsync(HttpContext http)
    {
        var services = http.RequestServices;
        if (
            await FindRecentSessionAsync(http) is not null
            || (
                AccessTokenService.Read(http.Request) is { } token
                && await services.GetRequiredService<AccessTokenService>().IsFromSignInAsync(token)
            )
        )
        {
            return true;
        }

        var policy = await services.GetRequiredService<Documents<StoredSignInPolicy>>().GetAsync(http.RequestAborted);
        return !policy.RequireRecentSignIn;
    }

    private static async Task<ActiveSession?> FindRecentSessionAsync(HttpContext http)
    {
        var now = http.RequestServices.GetRequiredService<TimeProvider>().GetUtcNow();
        var session = CurrentUser.From(http.User) is { } user
            ? await http
                .RequestServices.GetRequiredService<SessionService>()
                .FindAsync(user.Session, http.RequestAborted)
            : null;
        return session?.IsAuthenticatedWithin(TimeSpan.FromMinutes(MaxAgeMinutes), now) is true ? session : null;
    }

    private static async ValueTask<object?> InvokeAsync(
        EndpointFilterInvocationContext context,
        EndpointFilterDelegate next
    ) => await CheckAsync(context.HttpContext) is { } error ? error.ToProblem() : await next(context);
}
