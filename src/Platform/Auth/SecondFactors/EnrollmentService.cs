using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Safety;

namespace Jarvis.Platform.Auth;

/// <summary>Adds and removes the signed-in user's second factors. The caller verifies the password first.</summary>
internal sealed class EnrollmentService(
    SecondFactorStore store,
    Documents<SecondFactorPolicy> policies,
    UnsavedCodeAttempts unsavedAttempts,
    ChallengeCache challenges,
    SecretProtector protector,
    SessionService sessionService,
    EmergencySignInGuard emergencyGuard,
    EventLog events,
    TimeProvider time
)
{
    private static ApiError Expired =>
        ApiError.Conflict("ENROLLMENT_EXPIRED", "The setup has expired or was already completed. Start it again.");

    public async Task<SecondFactorsView> GetAsync(CurrentUser user, CancellationToken cancellationToken)
    {
        var account = await store.FindAsync(user.Name, cancellationToken);
        if (account is not null)
        {
            unsavedAttempts.Apply(account.Row);
        }

        var policy = await policies.GetAsync(cancellationToken);
        return new(
            account is { HasTotp: true },
            [
                .. (account?.Passkeys ?? []).Select(p => new PasskeyView(
                    p.Id,
                    p.Name,
                    p.Host,
                    p.CreatedAt,
                    p.LastUsedAt
                )),
            ],
            account is null ? 0 : RecoveryCodes.CountUnused(account.Row),
            policy.IsRequiredFor(user.Role),
            policy.AllowsPasskeyApproval(user.Role)
        );
    }

    public TotpSetupResponse BeginTotp(CurrentUser user, RelyingParty party)
    {
        var secret = TotpCodes.CreateSecret();
        return new(
            challenges.Add(ChallengeBinding.ForTotpEnrollment(user), secret),
            secret,
            TotpCodes.CreateUri(secret, user.Name, party.Host)
        );
    }

    public async Task<Result<RecoveryCodesResponse, ApiError>> AddTotpAsync(
        CurrentUser user,
        AddTotpRequest request,
        CancellationToken cancellationToken
    )
    {
        // A typing error must not force the user to scan a new QR code.
        var binding = ChallengeBinding.ForTotpEnrollment(user);
        if (challenges.Peek(request.ChallengeId, binding) is not { } secret)
        {
            return Expired;
        }

        if (TotpCodes.FindStep(secret, request.Code, time.GetUtcNow()) is not { } step)
        {
            return ApiError.BadRequest(
                "SECOND_FACTOR_WRONG",
                "The code is incorrect. Check that the clocks of your device and the server are correct."
            );
        }

        string protectedSecret;
        try
        {
            protectedSecret = protector.Protect(TotpCodes.GetSecretPurpose(user.Name), secret);
        }
        catch (SecretUnavailableException e)
        {
            return ApiError.Unavailable("SECOND_FACTOR_UNAVAILABLE", $"Cannot encrypt the secret. {e.Message}");
        }

        if (challenges.Take(request.ChallengeId, binding) is null)
        {
            return Expired;
        }

        var (codes, hashes) = RecoveryCodes.Create(user.Name);
        var result = await store.SetTotpAsync(user.Name, protectedSecret, step, hashes, cancellationToken);
        return await CompleteAsync(user, result, codes, "an authenticator app");
    }

    public async Task<Result<PasskeyChallenge, ApiError>> BeginPasskeyAsync(
        CurrentUser user,
        RelyingParty party,
        CancellationToken cancellationToken
    )
    {
        if (!party.SupportsPasskeys)
        {
            return ApiError.BadRequest(
                "PASSKEY_HOST",
                "Passkeys need a host name, not an IP address. Open Jarvis at localhost or at its DNS name over HTTPS."
            );
        }

        var account = await store.GetOrCreateAsync(user.Name, cancellationToken);
        if (account.Passkeys.Count >= SecondFactorStore.MaxPasskeys)
        {
            return TooManyPasskeys();
        }

        using var ceremony = new PasskeyCeremony(account, party);
        var (optionsJson, state) = await ceremony.BeginRegistrationAsync();
        return new PasskeyChallenge(challenges.Add(ChallengeBinding.ForPasskeyEnrollment(user), state), optionsJson);
    }

    public async Task<Result<RecoveryCodesResponse, ApiError>> AddPasskeyAsync(
        CurrentUser user,
        AddPasskeyRequest request,
        RelyingParty party,
        CancellationToken cancellationToken
    )
    {
        if (challenges.Take(request.Passkey.ChallengeId, ChallengeBinding.ForPasskeyEnrollment(user)) is not { } state)
        {
            return Expired;
        }

        using var ceremony = new PasskeyCeremony(await store.GetOrCreateAsync(user.Name, cancellationToken), party);
        var (passkey, error) = await ceremony.VerifyRegistrationAsync(
            state,
            request.Passkey.Credential,
            request.Name.Trim(),
            time.GetUtcNow()
        );
        if (passkey is null)
        {
            return ApiError.BadRequest("SECOND_FACTOR_WRONG", $"The passkey was not accepted. {error}");
        }

        var (codes, hashes) = RecoveryCodes.Create(user.Name);
        var result = await store.AddPasskeyAsync(passkey, hashes, cancellationToken);
        if (result is AddFactorResult.Duplicate)
        {
            return ApiError.Conflict("PASSKEY_EXISTS", "This passkey is already registered.");
        }

        if (result is AddFactorResult.LimitReached)
        {
            return TooManyPasskeys();
        }

        return await CompleteAsync(user, result, codes, $"a passkey for {party.Host}");
    }

    /// <summary>Removes a passkey, or the authenticator app if <paramref name="passkeyId"/> is null.</summary>
    public async Task<ApiError?> RemoveAsync(CurrentUser user, Guid? passkeyId, CancellationToken cancellationToken)
    {
        var result = await store.RemoveAsync(user.Name, user.Role, passkeyId, cancellationToken);
        if (result is RemoveFactorResult.NotFound)
        {
            return ApiError.NotFound("SECOND_FACTOR_UNKNOWN", "Your account has no such second factor.");
        }

        if (result is RemoveFactorResult.Required)
        {
            return ApiError.Conflict(
                "LAST_SECOND_FACTOR",
                "Your role requires a second factor. Add another one before you remove this one."
            );
        }

        var factor = passkeyId is null ? "the authenticator app" : "a passkey";
        events.PostUserEvent("mfa.removed", Severity.Warning, user.Name, $"{user.Name} removed {factor}");
        await EndOtherSessionsAsync(user, "a second factor was removed");
        emergencyGuard.Update(user.Name, await store.FindAsync(user.Name, CancellationToken.None) is not null);
        return null;
    }

    public async Task<Result<RecoveryCodesResponse, ApiError>> ReplaceRecoveryCodesAsync(
        CurrentUser user,
        CancellationToken cancellationToken
    )
    {
        var (codes, hashes) = RecoveryCodes.Create(user.Name);
        if (await store.UpdateAsync(user.Name, row => row.RecoveryCodeHashes = hashes, cancellationToken) is null)
        {
            return ApiError.Conflict("NO_SECOND_FACTOR", "Add a passkey or an authenticator app first.");
        }

        events.PostUserEvent(
            "mfa.recovery-codes-replaced",
            Severity.Info,
            user.Name,
            $"{user.Name} created new recovery codes"
        );
        return new RecoveryCodesResponse(codes);
    }

    private async Task<RecoveryCodesResponse> CompleteAsync(
        CurrentUser user,
        AddFactorResult result,
        IReadOnlyList<string> codes,
        string factor
    )
    {
        emergencyGuard.Update(user.Name, hasSecondFactor: true);
        events.PostUserEvent("mfa.added", Severity.Warning, user.Name, $"{user.Name} added {factor}");
        if (result is not AddFactorResult.AddedFirst)
        {
            return new([]);
        }

        // The other sessions were opened with the password alone.
        await EndOtherSessionsAsync(user, "a second factor was added");
        if (await sessionService.FindAsync(user.Session, CancellationToken.None) is { } session)
        {
            session.EnrollmentRequired = false;
        }

        return new(codes);
    }

    private Task<int> EndOtherSessionsAsync(CurrentUser user, string reason) =>
        sessionService.EndWhereAsync(s => s.User == user.Name && !s.IsWall && s.Id != user.Session, reason);

    private static ApiError TooManyPasskeys() =>
        ApiError.Conflict(
            "PASSKEY_LIMIT",
            $"An account can have at most {SecondFactorStore.MaxPasskeys} passkeys. Remove one first."
        );
}
