using System.ComponentModel.DataAnnotations;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;

namespace Jarvis.Server.Setup;

/// <summary>
/// The <c>/api/setup</c> endpoints: wizard state, creation of the first administrator, and completion.
/// </summary>
internal static class SetupApi
{
    public static void MapSetupApi(this IEndpointRouteBuilder app)
    {
        var setup = app.MapGroup("/api/setup")
            .WithTags("setup")
            .AddEndpointFilter(DatabaseErrorFilter.InvokeAsync)
            .WithMetadata(new RequestSizeLimitAttribute(8 * 1024));
        setup
            .MapGet("/", async (SetupWizard wizard, HttpContext context, CancellationToken cancellationToken) =>
                TypedResults.Ok(await wizard.GetStateAsync(CurrentUser.From(context.User), cancellationToken))
            )
            .AllowAnonymous();
        setup
            .MapPost("/admin", AddAdminAsync)
            .AllowAnonymous()
            .ProducesProblem(403)
            .ProducesProblem(409)
            .ProducesProblem(429);
        setup.MapPost("/finish", FinishAsync).RequireAuthorization(Policies.Admin);
    }

    private static async Task<Results<Ok<SignInResponse>, ProblemHttpResult>> AddAdminAsync(
        CreateFirstAdminRequest request,
        SetupLink link,
        UserService userService,
        SessionService sessionService,
        LoginThrottle throttle,
        DeviceCookieService cookieService,
        AuthCookies cookies,
        HttpContext context,
        CancellationToken cancellationToken
    )
    {
        var client = AuthApi.GetClientInfo(context);
        if (!await link.IsNeededAsync(cancellationToken))
        {
            return link.DatabaseError is null ? AlreadySetUp() : DatabaseErrorFilter.Problem();
        }

        // Only wrong tokens are throttled, because a valid token cannot be guessed.
        if (!link.IsValidToken(request.Token))
        {
            return throttle.Attempt("the set-up link", client) is { } wait
                ? AuthApi.Throttled(context, wait)
                : AuthApi.Problem(
                    403,
                    "SETUP_TOKEN",
                    "The setup link is no longer valid",
                    "Open the link that the server printed at its most recent start. Each start prints a new link."
                );
        }

        if (!await userService.AddFirstAsync(request.User, request.Password, client.Address, cancellationToken))
        {
            return AlreadySetUp();
        }

        link.Invalidate();
        var session = await sessionService.StartAsync(
            request.User,
            AccountRole.Admin,
            client,
            persist: true,
            cancellationToken
        );
        cookies.SetDevice(context, cookieService.Create(session, null));
        return AuthApi.CompleteSignIn(context, cookies, sessionService, session);
    }

    private static async Task<NoContent> FinishAsync(
        SetupWizard wizard,
        CurrentUser user,
        CancellationToken cancellationToken
    )
    {
        await wizard.FinishAsync(user, cancellationToken);
        return TypedResults.NoContent();
    }

    private static ProblemHttpResult AlreadySetUp() =>
        AuthApi.Problem(
            409,
            "SETUP_DONE",
            "The first account already exists",
            "Sign in with that account. If an admin password file is configured, the account is created "
                + "from it. Administrators can add more accounts."
        );
}

public sealed record CreateFirstAdminRequest
{
    [Required, StringLength(128, MinimumLength = 1)]
    public required string Token { get; init; }

    [Required, Pattern(Account.NamePattern, ErrorMessage = Account.NameFormatMessage)]
    public required string User { get; init; }

    [
        Required,
        StringLength(
            LoginRequest.MaxPasswordLength,
            MinimumLength = AdminPasswordFile.MinLength,
            ErrorMessage = AdminPasswordFile.LengthMessage
        )
    ]
    public required string Password { get; init; }
}
