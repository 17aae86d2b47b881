using Jarvis.Platform.Core;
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
        Documents<StoredSignInPolicy> policies,
        VersionHeaders versions,
        CancellationToken cancellationToken
    ) => TypedResults.Ok(versions.SendETag(await policies.GetVersionedAsync(cancellationToken)).ToView());

    private static async Task<Results<Ok<SignInPolicy>, ProblemHttpResult>> SetAsync(
        SignInPolicy request,
        CurrentUser user,
        Documents<StoredSignInPolicy> policies,
        VersionHeaders versions,
        EventLog events,
        CancellationToken cancellationToken
    )
    {
        var saved = await policies.PutAsync(new(request.RequireRecentSignIn), versions.IfMatch, cancellationToken);
        if (saved.Failed)
        {
            return saved.Error.ToProblem();
        }

        var policy = versions.SendETag(saved.Value).ToView();
        events.PostUserEvent(
            "auth.policy-changed",
            Severity.Warning,
            user.Name,
            $"{user.Name} turned {(policy.RequireRecentSignIn ? "on" : "off")} the requirement of a recent sign-in for changes to access"
        );
        return TypedResults.Ok(policy);
    }
}

/// <summary>The rule for requests that grant or change access that outlives the session.</summary>
public sealed record SignInPolicy
{
    /// <summary>Whether they need a recent sign-in. On by default.</summary>
    public required bool RequireRecentSignIn { get; init; }
}
