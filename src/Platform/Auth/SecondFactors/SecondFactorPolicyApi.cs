using Jarvis.Platform.Core;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;

namespace Jarvis.Platform.Auth;

/// <summary>The administrators' endpoints for second factors: the policy, and resetting an account's factors.</summary>
internal static class SecondFactorPolicyApi
{
    private const int MaxBodyBytes = 8 * 1024;

    public static void MapSecondFactorPolicyApi(this IEndpointRouteBuilder app)
    {
        var admin = app.MapGroup("/api/auth")
            .WithTags("auth")
            .RequireAuthorization(Policies.Admin)
            .AddEndpointFilter(DatabaseErrorFilter.InvokeAsync)
            .WithMetadata(new RequestSizeLimitAttribute(MaxBodyBytes));
        admin.MapGet("/factor-policy", GetAsync).WithSummary("Returns the second-factor policy.");
        admin
            .MapPut("/factor-policy", SetAsync)
            .ProducesProblem(400)
            .ProducesProblem(403)
            .ProducesProblem(409)
            .WithSummary("Sets the second-factor policy, and signs out the users who must now add a factor.");
        admin
            .MapPost("/users/{name}/reset-factors", ResetAsync)
            .ProducesProblem(403)
            .ProducesProblem(404)
            .ProducesProblem(409)
            .WithSummary("Removes all second factors of an account and ends its sessions.");
    }

    private static async Task<Ok<SecondFactorPolicyView>> GetAsync(
        SecondFactorAdministration administration,
        VersionHeaders versions,
        CancellationToken cancellationToken
    ) => TypedResults.Ok(versions.SendETag(await administration.GetPolicyAsync(cancellationToken)));

    private static async Task<Results<NoContent, ProblemHttpResult>> SetAsync(
        SecondFactorPolicyRequest request,
        VersionHeaders versions,
        CurrentUser user,
        ReauthenticationService reauthentication,
        SecondFactorAdministration administration,
        HttpContext context,
        CancellationToken cancellationToken
    ) =>
        await reauthentication.VerifyAsync(context, user, request.Password, cancellationToken) is { } refusal
            ? refusal
            : SecondFactorsApi.ToResult(
                await administration.SetPolicyAsync(request, versions.IfMatch, user, cancellationToken)
            );

    private static async Task<Results<NoContent, ProblemHttpResult>> ResetAsync(
        string name,
        ConfirmRequest request,
        CurrentUser user,
        ReauthenticationService reauthentication,
        SecondFactorAdministration administration,
        HttpContext context,
        CancellationToken cancellationToken
    ) =>
        await reauthentication.VerifyAsync(context, user, request.Password, cancellationToken) is { } refusal
            ? refusal
            : SecondFactorsApi.ToResult(await administration.ResetAsync(name, user, cancellationToken));
}
