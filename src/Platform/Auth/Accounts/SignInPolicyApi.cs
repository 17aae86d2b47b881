using Jarvis.Platform.Events;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;

namespace Jarvis.Platform.Auth;

/// <summary>The <c>/api/auth/sign-in-policy</c> endpoints, for administrators.</summary>
internal static class SignInPolicyApi
{
    private const int MaxBodyBytes = 1024;

    public static void MapSignInPolicyApi(this IEndpointRouteBuilder app)
    {
        var policy = app.MapGroup("/api/auth/sign-in-policy")
            .WithTags("auth")
            .RequireAuthorization(Policies.Admin)
            .AddEndpointFilter(DatabaseErrorFilter.InvokeAsync)
            .WithMetadata(new RequestSizeLimitAttribute(MaxBodyBytes));
        policy.MapGet("", GetAsync).WithSummary("Returns whether changes to access need a recent sign-in.");
        policy
            .MapPut("", SetAsync)
            .RequireRecentSignIn()
            .WithSummary("Sets whether changes to access need a recent sign-in.");
    }

    private static async Task<Ok<SignInPolicy>> GetAsync(
        SignInPolicyStore store,
        CancellationToken cancellationToken
    ) => TypedResults.Ok(await store.GetAsync(cancellationToken));

    private static async Task<Ok<SignInPolicy>> SetAsync(
        SignInPolicy request,
        CurrentUser user,
        SignInPolicyStore store,
        EventLog events,
        CancellationToken cancellationToken
    )
    {
        await store.SaveAsync(request, cancellationToken);
        events.PostUserEvent(
            "auth.policy-changed",
            Severity.Warning,
            user.Name,
            $"{user.Name} turned {(request.RequireRecentSignIn ? "on" : "off")} the requirement of a recent sign-in for changes to access"
        );
        return TypedResults.Ok(request);
    }
}

/// <summary>The rule for requests that grant or change access that outlives the session.</summary>
public sealed record SignInPolicy
{
    /// <summary>Whether they need a recent sign-in. On by default.</summary>
    public required bool RequireRecentSignIn { get; init; }
}
