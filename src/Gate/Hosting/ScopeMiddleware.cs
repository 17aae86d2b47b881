using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;
using Jarvis.Safety;
using Microsoft.AspNetCore.Authorization;

namespace Jarvis.Gate.Hosting;

/// <summary>
/// Runs each authenticated request in its caller's <see cref="AmbientScope"/>, and refuses callers with a limited scope
/// on undeclared routes.
/// </summary>
internal static class ScopeMiddleware
{
    private static readonly ApiError OutOfScope = ApiError.Forbidden(
        "OUT_OF_SCOPE",
        "This is not available to an account or API key with a limited scope."
    );

    /// <summary>Call it after authorization.</summary>
    public static void UseScopes(this IApplicationBuilder app) => app.Use(InvokeAsync);

    private static async Task InvokeAsync(HttpContext context, RequestDelegate next)
    {
        // Without a route, no handler runs: routing itself answers 404, 405 or 415.
        if (context.GetEndpoint() is not RouteEndpoint endpoint)
        {
            await next(context);
            return;
        }

        var scope = await GetScopeAsync(context);
        if (
            scope is not null
            && endpoint.Metadata.GetMetadata<IAllowAnonymous>() is null
            && !endpoint.AllowsScope(scope)
        )
        {
            await OutOfScope.ToProblem().ExecuteAsync(context);
            return;
        }

        var isAnonymous = scope is null && !context.User.Identities.Any(identity => identity.IsAuthenticated);
        using var ambientScope = isAnonymous ? AmbientScope.Leave() : AmbientScope.Enter(scope);
        await next(context);
    }

    private static async ValueTask<AccessScope?> GetScopeAsync(HttpContext context)
    {
        if (ApiKeyAuthenticationHandler.GetApiKey(context.User) is not { } key)
        {
            return CurrentUser.From(context.User)?.Scope;
        }

        var callers = context.RequestServices.GetRequiredService<ApiKeyCallerFactory>();
        return await callers.CreateRestCallerAsync(key, context.RequestAborted) is { } caller
            ? caller.Access
            : AccessScope.Nothing;
    }
}
