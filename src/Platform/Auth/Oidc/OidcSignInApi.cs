using System.Security.Cryptography;
using Jarvis.Platform.Connections;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;

namespace Jarvis.Platform.Auth;

/// <summary>The <c>/api/auth/oidc</c> endpoints: sign-in and re-authentication at the provider.</summary>
internal static class OidcSignInApi
{
    private const int MaxBodyBytes = 16 * 1024;
    private const int CookieLength = 64;

    public static void MapOidcSignInApi(this IEndpointRouteBuilder app)
    {
        var oidc = app.MapGroup("/api/auth/oidc")
            .WithTags("auth")
            .AddEndpointFilter(DatabaseErrorFilter.InvokeAsync)
            .AddEndpointFilter(OidcErrorFilter.InvokeAsync)
            .WithMetadata(new RequestSizeLimitAttribute(MaxBodyBytes));
        oidc.MapGet("", GetStatus).AllowAnonymous().WithSummary("Returns the single sign-on provider's name.");
        oidc.MapPost("/start", StartAsync)
            .AllowAnonymous()
            .ProducesProblem(409)
            .ProducesProblem(502)
            .WithSummary("Starts a sign-in at the provider.");
        oidc.MapPost("/callback", CompleteAsync)
            .AllowAnonymous()
            .ProducesProblem(403)
            .ProducesProblem(409)
            .ProducesProblem(502)
            .WithSummary("Completes a sign-in with the provider's response.");
        oidc.MapPost("/confirm/start", StartConfirmationAsync)
            .RequireAuthorization(Policies.Viewer)
            .AllowScoped()
            .ProducesProblem(409)
            .ProducesProblem(502)
            .WithSummary("Starts a fresh sign-in at the provider, which replaces a password confirmation.");
        oidc.MapPost("/confirm/callback", CompleteConfirmationAsync)
            .RequireAuthorization(Policies.Viewer)
            .AllowScoped()
            .ProducesProblem(403)
            .ProducesProblem(409)
            .ProducesProblem(502)
            .WithSummary("Returns a single-use proof to send in place of the password.");
    }

    private static Ok<OidcStatus> GetStatus(ConnectionStore<OidcSettings> store, AccountStore accounts)
    {
        var provider = accounts.DatabaseError is null ? store.Find() : null;
        return TypedResults.Ok(new OidcStatus(provider is { Settings.Enabled: true } ? provider.Settings.Name : null));
    }

    private static async Task<Ok<OidcAuthorization>> StartAsync(
        ConnectionStore<OidcSettings> store,
        OidcFlowService flows,
        AuthCookies cookies,
        HttpContext context,
        CancellationToken cancellationToken
    )
    {
        var provider = GetEnabledProvider(store);
        // Reusing the cookie keeps a sign-in in another tab valid.
        var browserId = ReadBrowserId(context, cookies) ?? RandomNumberGenerator.GetHexString(CookieLength);
        var authorization = await flows.StartAsync(provider, ForBrowser(browserId, context), cancellationToken);
        cookies.SetSso(context, browserId, OidcStateService.Lifetime);
        return TypedResults.Ok(authorization);
    }

    private static async Task<Ok<SignInResponse>> CompleteAsync(
        OidcCallbackRequest request,
        ConnectionStore<OidcSettings> store,
        OidcFlowService flows,
        OidcAccountService accounts,
        SessionService sessions,
        AuthCookies cookies,
        HttpContext context,
        CancellationToken cancellationToken
    )
    {
        var provider = GetEnabledProvider(store);
        // No flow is started with an empty ID, so a request without the cookie fails the state check.
        var flowContext = ForBrowser(ReadBrowserId(context, cookies) ?? "", context);
        var (identity, _) = await flows.CompleteAsync(provider, flowContext, request, cancellationToken);
        var session = await accounts.SignInAsync(provider, identity, AuthApi.GetClientInfo(context));
        await AuthApi.EndPreviousSessionAsync(context, cookies, sessions, session);
        return AuthApi.CompleteSignIn(context, cookies, sessions, session);
    }

    private static async Task<Ok<OidcAuthorization>> StartConfirmationAsync(
        CurrentUser user,
        ConnectionStore<OidcSettings> store,
        OidcFlowService flows,
        HttpContext context,
        CancellationToken cancellationToken
    )
    {
        var provider = GetEnabledProvider(store);
        var flowContext = OidcFlowContext.ForSession(OidcPurpose.Confirm, user, context.Request);
        return TypedResults.Ok(await flows.StartAsync(provider, flowContext, cancellationToken));
    }

    private static async Task<Ok<OidcConfirmation>> CompleteConfirmationAsync(
        OidcCallbackRequest request,
        CurrentUser user,
        ConnectionStore<OidcSettings> store,
        OidcFlowService flows,
        OidcAccountService accounts,
        ReauthenticationProofs proofs,
        EventLog events,
        HttpContext context,
        CancellationToken cancellationToken
    )
    {
        var provider = GetEnabledProvider(store);
        var flowContext = OidcFlowContext.ForSession(OidcPurpose.Confirm, user, context.Request);
        var (identity, isFresh) = await flows.CompleteAsync(provider, flowContext, request, cancellationToken);
        if (await accounts.RefreshAsync(provider, identity) != user.Name)
        {
            events.PostUserEvent(
                "password.refused",
                Severity.Warning,
                user.Name,
                $"Another {provider.Settings.Name} user signed in to confirm an action of {user.Name}"
            );
            throw OidcException.Refused("OIDC_OTHER_USER", $"Sign in as {user.Name} to confirm, not as another user.");
        }

        if (!isFresh)
        {
            throw OidcException.Refused(
                "OIDC_NOT_FRESH",
                $"{provider.Settings.Name} did not report a new sign-in. "
                    + "The provider must support prompt=login and send the auth_time claim."
            );
        }

        return TypedResults.Ok(new OidcConfirmation(proofs.Create(user.Session)));
    }

    private static Connection<OidcSettings> GetEnabledProvider(ConnectionStore<OidcSettings> store) =>
        store.Find() is { Settings.Enabled: true } provider
            ? provider
            : throw new OidcException(ApiError.Conflict("OIDC_DISABLED", "Single sign-on is not enabled."));

    private static string? ReadBrowserId(HttpContext context, AuthCookies cookies) =>
        context.Request.Cookies[cookies.SsoName] is { Length: CookieLength } id && id.All(char.IsAsciiHexDigit)
            ? id
            : null;

    private static OidcFlowContext ForBrowser(string browserId, HttpContext context) =>
        new(OidcPurpose.SignIn, browserId, OidcFlowContext.GetRedirectUri(context.Request));
}
