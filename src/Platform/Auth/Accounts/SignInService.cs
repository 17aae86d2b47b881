using Jarvis.Platform.Events;

namespace Jarvis.Platform.Auth;

/// <summary>Handles sign-in, re-authentication, password changes, token refresh and sign-out.</summary>
internal sealed partial class SignInService(
    PasswordAuthenticator authenticator,
    SecondFactorVerifier secondFactors,
    EnrollmentRequirement enrollment,
    UserService userService,
    SessionService sessionService,
    LoginThrottle throttle,
    EventLog events,
    ILogger<SignInService> log
)
{
    public Task<SignInOutcome> SignInAsync(
        string user,
        string password,
        SignInClient client,
        CancellationToken cancellationToken
    ) => SignInAsync(user, password, secondFactor: null, client, cancellationToken);

    public async Task<SignInOutcome> SignInAsync(
        string user,
        string password,
        SecondFactorInput? secondFactor,
        SignInClient client,
        CancellationToken cancellationToken
    )
    {
        var name = Account.NormalizeName(user);
        if (throttle.Attempt(name, client) is { } wait)
        {
            return new SignInOutcome.Throttled(wait);
        }

        switch (await authenticator.CheckAsync(name, password, cancellationToken))
        {
            case PasswordCheckResult.Success success:
                return await CheckSecondFactorAsync(success, secondFactor, client, cancellationToken);
            case PasswordCheckResult.NoAccountsExist(var instructions):
                throttle.CancelAttempt(name, client);
                return new SignInOutcome.NoAccountsExist(instructions);
            case PasswordCheckResult.EmergencyOnly:
                throttle.CancelAttempt(name, client);
                return new SignInOutcome.EmergencyCodeRequired();
            case PasswordCheckResult.DatabaseUnavailable:
                throttle.CancelAttempt(name, client);
                return new SignInOutcome.DatabaseUnavailable();
            case PasswordCheckResult.TooBusy:
                throttle.CancelAttempt(name, client);
                return new SignInOutcome.Busy();
            case PasswordCheckResult.InvalidCredentials(var accountExists):
                // Do not log an unknown name: it may be a password typed into the wrong field.
                var loggedName = accountExists ? name : "an unknown account";
                LogRefused(loggedName, client.Address);
                events.PostUserEvent(
                    "session.refused",
                    Severity.Warning,
                    accountExists ? name : null,
                    $"Failed sign-in as {loggedName} from {client.Address}"
                );
                return new SignInOutcome.InvalidCredentials();
            default:
                throw new InvalidOperationException("Unhandled password check result.");
        }
    }

    /// <summary>
    /// Changes the user's own password after verifying the current one. Attempts are throttled like sign-ins.
    /// </summary>
    public async Task<SignInOutcome?> ChangePasswordAsync(
        CurrentUser user,
        string currentPassword,
        string newPassword,
        bool keepAccess,
        SignInClient client,
        CancellationToken cancellationToken
    )
    {
        if (throttle.Attempt(user.Name, client) is { } wait)
        {
            return new SignInOutcome.Throttled(wait);
        }

        switch (await authenticator.CheckAsync(user.Name, currentPassword, cancellationToken))
        {
            case PasswordCheckResult.Success { Hash: { } hash }:
                throttle.Succeeded(user.Name, client);
                return
                    await userService.SetOwnPasswordAsync(user, hash, newPassword, keepAccess, cancellationToken)
                    == UserChangeResult.Success
                    ? null
                    : new SignInOutcome.InvalidCredentials();
            case PasswordCheckResult.InvalidCredentials:
                LogRefused(user.Name, client.Address);
                events.PostUserEvent(
                    "password.refused",
                    Severity.Warning,
                    user.Name,
                    $"{user.Name} entered an incorrect password while changing it, from {client.Address}"
                );
                return new SignInOutcome.InvalidCredentials();
            case PasswordCheckResult.TooBusy:
                throttle.CancelAttempt(user.Name, client);
                return new SignInOutcome.Busy();
            default:
                throttle.CancelAttempt(user.Name, client);
                return new SignInOutcome.DatabaseUnavailable();
        }
    }

    /// <summary>
    /// Verifies the password of a signed-in user. Returns null on success. Attempts are throttled like sign-ins.
    /// </summary>
    public async Task<SignInOutcome?> ConfirmAsync(
        CurrentUser user,
        string password,
        SignInClient client,
        CancellationToken cancellationToken
    )
    {
        if (throttle.Attempt(user.Name, client) is { } wait)
        {
            return new SignInOutcome.Throttled(wait);
        }

        switch (await authenticator.CheckAsync(user.Name, password, cancellationToken))
        {
            case PasswordCheckResult.Success:
                throttle.Succeeded(user.Name, client);
                return null;
            case PasswordCheckResult.InvalidCredentials:
                LogRefused(user.Name, client.Address);
                events.PostUserEvent(
                    "password.refused",
                    Severity.Warning,
                    user.Name,
                    $"{user.Name} entered an incorrect password to confirm an action, from {client.Address}"
                );
                return new SignInOutcome.InvalidCredentials();
            case PasswordCheckResult.TooBusy:
                throttle.CancelAttempt(user.Name, client);
                return new SignInOutcome.Busy();
            case PasswordCheckResult.EmergencyOnly:
                throttle.CancelAttempt(user.Name, client);
                return new SignInOutcome.EmergencyCodeRequired();
            default:
                throttle.CancelAttempt(user.Name, client);
                return new SignInOutcome.DatabaseUnavailable();
        }
    }

    public async Task<RefreshResult> RenewAsync(
        string refreshToken,
        string address,
        CancellationToken cancellationToken
    )
    {
        var result = await sessionService.RenewAsync(refreshToken, cancellationToken);
        if (result is RefreshResult.Renewed(var session))
        {
            await enrollment.EvaluateAsync(session, CancellationToken.None);
        }

        if (result is RefreshResult.Reused(var user))
        {
            events.PostUserEvent(
                "session.token-reused",
                Severity.Error,
                user,
                $"A refresh token of {user} was reused from {address}; the session was ended"
            );
        }

        return result;
    }

    /// <summary>Ends the session of the access token or refresh token, if there is one.</summary>
    public async Task SignOutAsync(
        CurrentUser? user,
        string? refreshToken,
        string address,
        CancellationToken cancellationToken
    )
    {
        var session = user?.Session
            ?? (
                refreshToken is not null
                && await RenewAsync(refreshToken, address, cancellationToken) is RefreshResult.Renewed(var renewed)
                    ? renewed.Id
                    : null as Guid?
            );
        if (session is not { } id || await sessionService.FindAsync(id, cancellationToken) is not { } active)
        {
            return;
        }

        await sessionService.EndAsync(id, "signed out");
        events.PostUserEvent("session.ended", Severity.Info, active.User, $"{active.User} signed out");
    }

    private async Task<SignInOutcome> CheckSecondFactorAsync(
        PasswordCheckResult.Success verified,
        SecondFactorInput? input,
        SignInClient client,
        CancellationToken cancellationToken
    )
    {
        var result = verified.Emergency
            ? new SecondFactorResult.NotEnrolled()
            : await secondFactors.VerifyAsync(verified.User, input, cancellationToken);
        switch (result)
        {
            case SecondFactorResult.NotEnrolled or SecondFactorResult.Verified:
                throttle.Succeeded(verified.User, client);
                return await StartSessionAsync(
                    verified,
                    result as SecondFactorResult.Verified,
                    client,
                    cancellationToken
                );
            case SecondFactorResult.Refused:
                LogRefused(verified.User, client.Address);
                events.PostUserEvent(
                    "mfa.refused",
                    Severity.Warning,
                    verified.User,
                    $"Failed sign-in as {verified.User} from {client.Address}: correct password, incorrect second factor"
                );
                return new SignInOutcome.SecondFactorFailed(result);
            default:
                // The password alone must not clear earlier failures.
                throttle.CancelAttempt(verified.User, client);
                return new SignInOutcome.SecondFactorFailed(result);
        }
    }

    private async Task<SignInOutcome> StartSessionAsync(
        PasswordCheckResult.Success verified,
        SecondFactorResult.Verified? secondFactor,
        SignInClient client,
        CancellationToken cancellationToken
    )
    {
        var session = await sessionService.StartAsync(
            verified.User,
            verified.Role,
            client,
            persist: !verified.Emergency,
            cancellationToken
        );
        if (!await authenticator.IsAccountUnchangedAsync(verified, CancellationToken.None))
        {
            await sessionService.EndAsync(session.Id, "the account was changed during sign-in");
            return new SignInOutcome.InvalidCredentials();
        }

        // Adding the first factor ends the account's other sessions, but may have missed this one.
        if (
            secondFactor is null
            && !verified.Emergency
            && await secondFactors.VerifyAsync(verified.User, input: null, CancellationToken.None)
                is SecondFactorResult.Missing
        )
        {
            await sessionService.EndAsync(session.Id, "a second factor was added during sign-in");
            return new SignInOutcome.InvalidCredentials();
        }

        await enrollment.EvaluateAsync(session, CancellationToken.None);
        if (secondFactor is { UsedRecoveryCode: true })
        {
            events.PostUserEvent(
                "mfa.recovery-code-used",
                Severity.Warning,
                verified.User,
                $"{verified.User} used {secondFactor.Method} from {client.Address}"
            );
        }

        if (verified.Emergency)
        {
            LogEmergencySignIn(verified.User, client.Address);
        }
        else
        {
            LogSignedIn(verified.User, client.Address);
        }

        events.PostUserEvent(
            verified.Emergency ? "session.emergency" : "session.started",
            verified.Emergency ? Severity.Warning : Severity.Info,
            verified.User,
            $"{verified.User} signed in from "
                + $"{client.Address}{(verified.Emergency ? " using emergency sign-in, because the database is unavailable" : "")}"
                + (secondFactor is null ? "" : $" with {secondFactor.Method}")
        );
        return new SignInOutcome.Success(session);
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "{User} signed in from {Address}")]
    private partial void LogSignedIn(string user, string address);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "{User} signed in from {Address} using emergency sign-in, because the database is unavailable"
    )]
    private partial void LogEmergencySignIn(string user, string address);

    [LoggerMessage(Level = LogLevel.Warning, Message = "Failed sign-in as {User} from {Address}")]
    private partial void LogRefused(string user, string address);
}

/// <summary>The result of a sign-in attempt.</summary>
public abstract record SignInOutcome
{
    private SignInOutcome() { }

    public sealed record Success(ActiveSession Session) : SignInOutcome;

    public sealed record InvalidCredentials : SignInOutcome;

    public sealed record Throttled(TimeSpan RetryAfter) : SignInOutcome;

    /// <summary>The password is correct, but the second factor is missing or was not accepted.</summary>
    public sealed record SecondFactorFailed(SecondFactorResult Result) : SignInOutcome;

    public sealed record Busy : SignInOutcome;

    public sealed record NoAccountsExist(string Instructions) : SignInOutcome;

    /// <summary>The database is unavailable. Sign-in requires the code printed on the server's console.</summary>
    public sealed record EmergencyCodeRequired : SignInOutcome;

    /// <summary>The accounts could not be read for this attempt, so the password was not checked.</summary>
    public sealed record DatabaseUnavailable : SignInOutcome;
}
