using System.ComponentModel.DataAnnotations;
using System.Globalization;
using Jarvis.Platform.Core;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;
using AccessScope = Jarvis.Safety.AccessScope;

namespace Jarvis.Platform.Auth;

/// <summary>The <c>/api/auth</c> endpoints: sign-in, token refresh and sign-out.</summary>
internal static class AuthApi
{
    private const int MaxBodyBytes = 8 * 1024;

    public static void MapAuthApi(this IEndpointRouteBuilder app)
    {
        var auth = app.MapGroup("/api/auth").WithTags("auth").WithMetadata(new RequestSizeLimitAttribute(MaxBodyBytes));
        auth.MapPost("/login", LoginAsync)
            .AllowAnonymous()
            .ProducesProblem(401)
            .ProducesProblem(409)
            .ProducesProblem(429);
        auth.MapPost("/refresh", RefreshAsync).AllowAnonymous().ProducesProblem(401);
        auth.MapPost("/logout", LogoutAsync).AllowAnonymous().WithMetadata(new AllowBeforeEnrollmentMetadata());
        auth.MapPost("/wall", WallAsync)
            .AllowAnonymous()
            .AddEndpointFilter(DatabaseErrorFilter.InvokeAsync)
            .ProducesProblem(401)
            .ProducesProblem(429);
        auth.MapPost("/password", PasswordAsync)
            .AllowScoped()
            .RequireAuthorization(Policies.Viewer)
            .AddEndpointFilter(DatabaseErrorFilter.InvokeAsync)
            .ProducesProblem(403)
            .ProducesProblem(429);
        auth.MapPost("/confirm", ConfirmAsync)
            .AllowScoped()
            .RequireAuthorization(Policies.Viewer)
            .AddEndpointFilter(DatabaseErrorFilter.InvokeAsync)
            .ProducesProblem(403)
            .ProducesProblem(429);
        auth.MapGet("/me", Me).AllowScoped().RequireAuthorization(Policies.Viewer);
    }

    private static async Task<Results<Ok<SignInResponse>, ProblemHttpResult>> LoginAsync(
        LoginRequest request,
        AccountStore accounts,
        SignInService inService,
        SessionService sessionService,
        DeviceCookieService cookieService,
        AuthCookies cookies,
        HttpContext context,
        CancellationToken cancellationToken
    )
    {
        var name = Account.NormalizeName(request.User);
        var account = await accounts.TryFindAccountAsync(name, cancellationToken);
        var client = GetClientInfo(context, cookieService, cookies, name, account?.Id);
        var secondFactor = new SecondFactorInput(request.Code, request.Passkey, RelyingParty.From(context.Request));
        var result = await inService.SignInAsync(
            request.User,
            request.Password,
            secondFactor,
            client,
            cancellationToken
        );
        if (result is not SignInOutcome.Success(var session))
        {
            return Problem(
                context,
                result,
                "LOGIN_REFUSED",
                "Incorrect username or password",
                accounts.DatabaseError is null
                    ? "The username or password is incorrect."
                    : "The database is unavailable, so only the administrator from the password file can sign in. "
                        + "See the server log for the cause."
            );
        }

        cookies.SetDevice(context, cookieService.Create(session, client.DeviceId));
        await EndPreviousSessionAsync(context, cookies, sessionService, session);
        return CompleteSignIn(context, cookies, sessionService, session);
    }

    private static async Task<Results<Ok<SignInResponse>, ProblemHttpResult>> WallAsync(
        WallSignInRequest request,
        WallTokenService tokens,
        SessionService sessionService,
        AuthCookies cookies,
        HttpContext context,
        CancellationToken cancellationToken
    )
    {
        var result = await tokens.SignInAsync(request.Token, GetClientInfo(context), cancellationToken);
        if (result is SignInOutcome.Success(var session))
        {
            await EndPreviousSessionAsync(context, cookies, sessionService, session);
            return CompleteSignIn(context, cookies, sessionService, session);
        }

        return Problem(
            context,
            result,
            "WALL_TOKEN",
            "The link is no longer valid",
            "This wall link is invalid, expired, suspended or deleted. Ask an administrator to create a new one."
        );
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> PasswordAsync(
        PasswordRequest request,
        CurrentUser user,
        SignInService inService,
        DeviceCookieService cookieService,
        AuthCookies cookies,
        HttpContext context,
        CancellationToken cancellationToken
    )
    {
        var result = await inService.ChangePasswordAsync(
            user,
            request.Current,
            request.Next,
            request.KeepAccess is true,
            GetClientInfo(context, cookieService, cookies, user.Name, user.AccountId),
            cancellationToken
        );
        return result switch
        {
            null => TypedResults.NoContent(),
            SignInOutcome.InvalidCredentials => Problem(
                403,
                "PASSWORD_WRONG",
                "Incorrect password",
                "The current password is incorrect."
            ),
            _ => Problem(context, result, "PASSWORD_WRONG", "Incorrect password", "The current password is incorrect."),
        };
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> ConfirmAsync(
        ConfirmRequest request,
        CurrentUser user,
        ReauthenticationService again,
        HttpContext context,
        CancellationToken cancellationToken
    ) =>
        await again.VerifyAsync(context, user, request.Password, cancellationToken) is { } refusal
            ? refusal
            : TypedResults.NoContent();

    // The previous session's cookie is about to be replaced, after which nobody could use or end that session.
    internal static async Task EndPreviousSessionAsync(
        HttpContext context,
        AuthCookies cookies,
        SessionService sessionService,
        ActiveSession newSession
    )
    {
        if (
            await sessionService.FindByRefreshTokenAsync(
                context.Request.Cookies[cookies.RefreshName],
                CancellationToken.None
            )
                is { } previous
            && previous.Id != newSession.Id
        )
        {
            await sessionService.EndAsync(previous.Id, $"{newSession.User} signed in from the same browser");
        }
    }

    /// <summary>Sets the cookies for a new or renewed session.</summary>
    internal static Ok<SignInResponse> CompleteSignIn(
        HttpContext context,
        AuthCookies cookies,
        SessionService sessionService,
        ActiveSession session
    )
    {
        cookies.Set(context, sessionService, session);
        return TypedResults.Ok(SignInResponse.For(session, sessionService));
    }

    /// <summary>
    /// Maps a failed sign-in to a problem response. The code, title and detail are used for rejected credentials.
    /// </summary>
    internal static ProblemHttpResult Problem(
        HttpContext context,
        SignInOutcome result,
        string code,
        string title,
        string detail
    )
    {
        switch (result)
        {
            case SignInOutcome.Throttled(var wait):
                return Throttled(context, wait);
            case SignInOutcome.SecondFactorFailed(var secondFactor):
                return SecondFactorProblems.ForSignIn(context, secondFactor);
            case SignInOutcome.Busy:
                context.Response.Headers.RetryAfter = "2";
                return Problem(429, "LOGIN_BUSY", "Too many concurrent sign-ins", "Try again in 2 s.");
            case SignInOutcome.NoAccountsExist(var instructions):
                return Problem(409, "NO_ACCOUNT", "No account exists yet", instructions);
            case SignInOutcome.EmergencyCodeRequired:
                return Problem(
                    401,
                    "EMERGENCY_CODE",
                    "Only emergency sign-in is available",
                    "The database is unavailable. Sign in with the username and one-time code that the server "
                        + "printed on its console. To get a new code, try to sign in again."
                );
            case SignInOutcome.DatabaseUnavailable:
                return DatabaseErrorFilter.Problem();
            default:
                return Problem(401, code, title, detail);
        }
    }

    internal static ProblemHttpResult Throttled(HttpContext context, TimeSpan wait)
    {
        var seconds = (int)Math.Ceiling(wait.TotalSeconds);
        context.Response.Headers.RetryAfter = seconds.ToString(CultureInfo.InvariantCulture);
        return Problem(429, "LOGIN_THROTTLED", "Too many failed attempts", $"Try again in {seconds} s.");
    }

    internal static SignInClient GetClientInfo(HttpContext context) =>
        new(GetRemoteAddress(context), context.Request.Headers.UserAgent.ToString());

    private static async Task<Results<Ok<SignInResponse>, NoContent, ProblemHttpResult>> RefreshAsync(
        SignInService inService,
        SessionService sessionService,
        AuthCookies cookies,
        HttpContext context,
        CancellationToken cancellationToken
    )
    {
        if (context.Request.Cookies[cookies.RefreshName] is not { } token)
        {
            return TypedResults.NoContent();
        }

        switch (await inService.RenewAsync(token, GetRemoteAddress(context), cancellationToken))
        {
            case RefreshResult.Renewed(var session):
                return CompleteSignIn(context, cookies, sessionService, session);
            case RefreshResult.Reused:
                cookies.Clear(context);
                return Problem(
                    401,
                    "REFRESH_REUSED",
                    "Signed out for security reasons",
                    "A refresh token was reused, which may mean that it was stolen. The session was ended. Sign in again."
                );
            case RefreshResult.Invalid { Reason: { } reason }:
                cookies.Clear(context);
                return Problem(
                    401,
                    "SESSION_ENDED",
                    "The session has ended",
                    $"{DisplayFormat.Capitalize(reason)}. Sign in again."
                );
            default:
                cookies.Clear(context);
                return Problem(401, "SESSION_ENDED", "The session has ended", "Sign in again.");
        }
    }

    private static async Task<NoContent> LogoutAsync(
        SignInService inService,
        SessionService sessionService,
        AuthCookies cookies,
        HttpContext context,
        CancellationToken cancellationToken
    )
    {
        var user = CurrentUser.From(context.User);
        var token = context.Request.Cookies[cookies.RefreshName];
        // Another user may have signed in from another tab without this tab noticing. The cookie then belongs to that
        // user.
        var cookieBelongsToOtherSession =
            user is not null
            && await sessionService.FindByRefreshTokenAsync(token, cancellationToken) is { } cookieSession
            && cookieSession.Id != user.Session;
        await inService.SignOutAsync(user, token, GetRemoteAddress(context), cancellationToken);
        if (!cookieBelongsToOtherSession)
        {
            cookies.Clear(context);
        }

        return TypedResults.NoContent();
    }

    private static async Task<Results<Ok<CurrentUserResponse>, UnauthorizedHttpResult>> Me(
        CurrentUser user,
        SessionService sessionService,
        CancellationToken cancellationToken
    ) =>
        await sessionService.FindAsync(user.Session, cancellationToken) is { } session
            ? TypedResults.Ok(
                new CurrentUserResponse(
                    user.Name,
                    user.Role,
                    session.Id,
                    session.ExpiresAt,
                    !session.IsPersisted,
                    session.IsWall
                )
                {
                    Scope = session.Scope,
                }
            )
            : TypedResults.Unauthorized();

    private static SignInClient GetClientInfo(
        HttpContext context,
        DeviceCookieService cookieService,
        AuthCookies cookies,
        string account,
        Guid? accountId
    ) =>
        GetClientInfo(context) with
        {
            DeviceId = cookieService.Read(context.Request.Cookies[cookies.DeviceName], account, accountId),
        };

    private static string GetRemoteAddress(HttpContext context) =>
        context.Connection.RemoteIpAddress?.ToString() ?? "unknown";

    internal static ProblemHttpResult Problem(int status, string code, string title, string detail) =>
        new ApiError(status, code, detail) { Title = title }.ToProblem();
}

public sealed record LoginRequest
{
    internal const int MaxPasswordLength = 1024;

    [Required, StringLength(64, MinimumLength = 1)]
    public required string User { get; init; }

    [Required, StringLength(MaxPasswordLength, MinimumLength = 1)]
    public required string Password { get; init; }

    /// <summary>A code from the authenticator app or a recovery code, if the account has a second factor.</summary>
    [StringLength(64)]
    public string? Code { get; init; }

    /// <summary>The response to the passkey challenge that a previous attempt returned.</summary>
    public PasskeyResponse? Passkey { get; init; }

    // Records print their members by default, and the password must never be logged.
    public override string ToString() => nameof(LoginRequest);
}

public sealed record WallSignInRequest
{
    [Required, StringLength(128, MinimumLength = 1)]
    public required string Token { get; init; }
}

public sealed record PasswordRequest
{
    [Required, StringLength(LoginRequest.MaxPasswordLength, MinimumLength = 1)]
    public required string Current { get; init; }

    [
        Required,
        StringLength(
            LoginRequest.MaxPasswordLength,
            MinimumLength = AdminPasswordFile.MinLength,
            ErrorMessage = AdminPasswordFile.LengthMessage
        )
    ]
    public required string Next { get; init; }

    /// <summary>Keeps your connected apps, which a new password revokes by default.</summary>
    public bool? KeepAccess { get; init; }
}

/// <summary>Confirms the user's password before a sensitive action.</summary>
public sealed record ConfirmRequest
{
    [Required, StringLength(LoginRequest.MaxPasswordLength, MinimumLength = 1)]
    public required string Password { get; init; }

    // Records print their members by default, and the password must never be logged.
    public override string ToString() => nameof(ConfirmRequest);
}

/// <summary>A new or renewed session. The refresh token is sent as a cookie.</summary>
/// <param name="AccessToken">The token for <c>Authorization: Bearer</c>. Keep it in memory only.</param>
/// <param name="ExpiresIn">Seconds until the access token expires.</param>
/// <param name="Role">The account's role.</param>
/// <param name="User">The account name.</param>
/// <param name="Emergency">
/// True for an emergency sign-in while the database is unavailable. The session ends when the server stops.
/// </param>
/// <param name="Wall">True for a read-only wall display that signed in with a wall token.</param>
public sealed record SignInResponse(
    string AccessToken,
    int ExpiresIn,
    AccountRole Role,
    string User,
    bool Emergency,
    bool Wall
)
{
    /// <summary>The part of the infrastructure that the account can access, or null for all of it.</summary>
    public AccessScope? Scope { get; init; }

    /// <summary>True if the user signed in through single sign-on, and confirms actions at the provider.</summary>
    public bool Sso { get; init; }

    /// <summary>True if the session can do nothing but add the second factor that its role requires.</summary>
    public bool EnrollmentRequired { get; init; }

    /// <summary>Why the session could not be stored, such as a full disk, or null.</summary>
    public string? StorageError { get; init; }

    internal static SignInResponse For(ActiveSession session, SessionService sessionService) =>
        new(
            sessionService.CreateAccessToken(session),
            (int)sessionService.AccessTokenLifetime.TotalSeconds,
            session.Role,
            session.User,
            !session.IsPersisted,
            session.IsWall
        )
        {
            Scope = session.Scope,
            Sso = session.IsSso,
            StorageError = session.StorageError,
            EnrollmentRequired = session.EnrollmentRequired is true,
        };
}

/// <summary>The account and session of the current request.</summary>
public sealed record CurrentUserResponse(
    string User,
    AccountRole Role,
    Guid Session,
    DateTimeOffset ExpiresAt,
    bool Emergency,
    bool Wall
)
{
    /// <summary>The part of the infrastructure that the account can access, or null for all of it.</summary>
    public AccessScope? Scope { get; init; }
}
