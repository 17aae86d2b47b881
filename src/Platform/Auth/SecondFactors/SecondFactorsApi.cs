using Jarvis.Platform.Core;
using Jarvis.Safety;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;

namespace Jarvis.Platform.Auth;

/// <summary>The <c>/api/auth/factors</c> endpoints: the signed-in user's passkeys, TOTP and recovery codes.</summary>
internal static class SecondFactorsApi
{
    private const int MaxBodyBytes = 32 * 1024;

    public static void MapSecondFactorsApi(this IEndpointRouteBuilder app)
    {
        var factors = app.MapGroup("/api/auth/factors")
            .WithTags("auth")
            .RequireAuthorization(Policies.Viewer)
            .AllowScoped()
            .AddEndpointFilter(DatabaseErrorFilter.InvokeAsync)
            .WithMetadata(new RequestSizeLimitAttribute(MaxBodyBytes));
        var enrollment = factors.MapGroup("").WithMetadata(new AllowBeforeEnrollmentMetadata());
        enrollment.MapGet("", GetAsync).WithSummary("Lists your second factors.");
        enrollment
            .MapPost("/totp/setup", BeginTotpAsync)
            .ProducesProblem(403)
            .ProducesProblem(429)
            .WithSummary("Creates a secret for an authenticator app.");
        enrollment
            .MapPost("/totp", AddTotpAsync)
            .ProducesProblem(400)
            .ProducesProblem(409)
            .WithSummary("Confirms the new secret with a code. It replaces an existing authenticator app.");
        enrollment
            .MapPost("/passkeys/setup", BeginPasskeyAsync)
            .ProducesProblem(400)
            .ProducesProblem(403)
            .ProducesProblem(409)
            .ProducesProblem(429)
            .WithSummary("Creates the challenge for a new passkey.");
        enrollment
            .MapPost("/passkeys", AddPasskeyAsync)
            .ProducesProblem(400)
            .ProducesProblem(409)
            .WithSummary("Adds the passkey that the browser created.");
        factors
            .MapPost("/totp/remove", RemoveTotpAsync)
            .ProducesProblem(403)
            .ProducesProblem(404)
            .ProducesProblem(409)
            .WithSummary("Removes your authenticator app and ends your other sessions.");
        factors
            .MapPost("/passkeys/{id:guid}/remove", RemovePasskeyAsync)
            .ProducesProblem(403)
            .ProducesProblem(404)
            .ProducesProblem(409)
            .WithSummary("Removes a passkey and ends your other sessions.");
        factors
            .MapPost("/recovery-codes", ReplaceRecoveryCodesAsync)
            .ProducesProblem(403)
            .ProducesProblem(409)
            .WithSummary("Replaces your recovery codes.");
    }

    private static async Task<Ok<SecondFactorsView>> GetAsync(
        CurrentUser user,
        EnrollmentService enrollment,
        CancellationToken cancellationToken
    ) => TypedResults.Ok(await enrollment.GetAsync(user, cancellationToken));

    private static async Task<Results<Ok<TotpSetupResponse>, ProblemHttpResult>> BeginTotpAsync(
        ConfirmRequest request,
        CurrentUser user,
        ReauthenticationService reauthentication,
        EnrollmentService enrollment,
        HttpContext context,
        CancellationToken cancellationToken
    ) =>
        await reauthentication.VerifyAsync(context, user, request.Password, cancellationToken) is { } refusal
            ? refusal
            : TypedResults.Ok(enrollment.BeginTotp(user, RelyingParty.From(context.Request)));

    private static async Task<Results<Ok<RecoveryCodesResponse>, ProblemHttpResult>> AddTotpAsync(
        AddTotpRequest request,
        CurrentUser user,
        EnrollmentService enrollment,
        CancellationToken cancellationToken
    ) => ToResult(await enrollment.AddTotpAsync(user, request, cancellationToken));

    private static async Task<Results<Ok<PasskeyChallenge>, ProblemHttpResult>> BeginPasskeyAsync(
        ConfirmRequest request,
        CurrentUser user,
        ReauthenticationService reauthentication,
        EnrollmentService enrollment,
        HttpContext context,
        CancellationToken cancellationToken
    ) =>
        await reauthentication.VerifyAsync(context, user, request.Password, cancellationToken) is { } refusal
            ? refusal
            : ToResult(await enrollment.BeginPasskeyAsync(user, RelyingParty.From(context.Request), cancellationToken));

    private static async Task<Results<Ok<RecoveryCodesResponse>, ProblemHttpResult>> AddPasskeyAsync(
        AddPasskeyRequest request,
        CurrentUser user,
        EnrollmentService enrollment,
        HttpRequest http,
        CancellationToken cancellationToken
    ) => ToResult(await enrollment.AddPasskeyAsync(user, request, RelyingParty.From(http), cancellationToken));

    private static async Task<Results<NoContent, ProblemHttpResult>> RemoveTotpAsync(
        ConfirmRequest request,
        CurrentUser user,
        ReauthenticationService reauthentication,
        EnrollmentService enrollment,
        HttpContext context,
        CancellationToken cancellationToken
    ) =>
        await reauthentication.VerifyAsync(context, user, request.Password, cancellationToken) is { } refusal
            ? refusal
            : ToResult(await enrollment.RemoveAsync(user, passkeyId: null, cancellationToken));

    private static async Task<Results<NoContent, ProblemHttpResult>> RemovePasskeyAsync(
        Guid id,
        ConfirmRequest request,
        CurrentUser user,
        ReauthenticationService reauthentication,
        EnrollmentService enrollment,
        HttpContext context,
        CancellationToken cancellationToken
    ) =>
        await reauthentication.VerifyAsync(context, user, request.Password, cancellationToken) is { } refusal
            ? refusal
            : ToResult(await enrollment.RemoveAsync(user, id, cancellationToken));

    private static async Task<Results<Ok<RecoveryCodesResponse>, ProblemHttpResult>> ReplaceRecoveryCodesAsync(
        ConfirmRequest request,
        CurrentUser user,
        ReauthenticationService reauthentication,
        EnrollmentService enrollment,
        HttpContext context,
        CancellationToken cancellationToken
    ) =>
        await reauthentication.VerifyAsync(context, user, request.Password, cancellationToken) is { } refusal
            ? refusal
            : ToResult(await enrollment.ReplaceRecoveryCodesAsync(user, cancellationToken));

    internal static Results<Ok<T>, ProblemHttpResult> ToResult<T>(Result<T, ApiError> result)
        where T : class => result.Value is { } value ? TypedResults.Ok(value) : result.Error!.ToProblem();

    internal static Results<NoContent, ProblemHttpResult> ToResult(ApiError? error) =>
        error is null ? TypedResults.NoContent() : error.ToProblem();
}
