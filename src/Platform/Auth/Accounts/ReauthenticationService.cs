using Microsoft.AspNetCore.Http.HttpResults;

namespace Jarvis.Platform.Auth;

/// <summary>
/// Verifies the password again before sensitive actions, so that they cannot be performed from an unattended browser.
/// </summary>
internal sealed class ReauthenticationService(
    SignInService inService,
    SessionService sessionService,
    DeviceCookieService deviceCookies,
    AuthCookies cookies,
    ReauthenticationProofs proofs,
    TimeProvider time
)
{
    /// <summary>
    /// Returns the error response, or null on success. Never 401, because the session is valid and the web UI must not
    /// end it.
    /// </summary>
    internal async Task<ProblemHttpResult?> VerifyAsync(
        HttpContext context,
        CurrentUser user,
        string password,
        CancellationToken cancellationToken
    )
    {
        if (await sessionService.FindAsync(user.Session, cancellationToken) is { IsSso: true } ssoSession)
        {
            return VerifyProof(ssoSession, password);
        }

        var client = AuthApi.GetClientInfo(context) with
        {
            DeviceId = deviceCookies.Read(context.Request.Cookies[cookies.DeviceName], user.Name, user.AccountId),
        };
        var failure = await inService.ConfirmAsync(user, password, client, cancellationToken);
        if (failure is null && await sessionService.FindAsync(user.Session, cancellationToken) is { } session)
        {
            session.MarkReauthenticated(time.GetUtcNow());
        }

        return failure switch
        {
            null => null,
            SignInOutcome.InvalidCredentials => AuthApi.Problem(
                403,
                "PASSWORD_WRONG",
                "Incorrect password",
                "The current password is incorrect."
            ),
            SignInOutcome.EmergencyCodeRequired => AuthApi.Problem(
                403,
                "EMERGENCY_CODE",
                "The password cannot be verified",
                "The database is unavailable. Instead of the password, enter the one-time code that the "
                    + "server printed on its console."
            ),
            var other => AuthApi.Problem(
                context,
                other,
                "PASSWORD_WRONG",
                "Incorrect password",
                "The current password is incorrect."
            ),
        };
    }

    private ProblemHttpResult? VerifyProof(ActiveSession session, string proof)
    {
        if (!proofs.TryConsume(session.Id, proof))
        {
            return AuthApi.Problem(
                403,
                "PASSWORD_WRONG",
                "Confirmation required",
                "The confirmation has expired or was already used. Confirm your identity again."
            );
        }

        session.MarkReauthenticated(time.GetUtcNow());
        return null;
    }
}
