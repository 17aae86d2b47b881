using System.Data.Common;
using Jarvis.Platform.Core;

namespace Jarvis.Platform.Auth;

/// <summary>Checks the second factor of a sign-in whose password is correct.</summary>
internal sealed partial class SecondFactorVerifier(
    SecondFactorStore store,
    UnsavedCodeAttempts unsavedAttempts,
    PasskeyAuthenticator passkeys,
    SecretProtector protector,
    EmergencySignInGuard emergencyGuard,
    TimeProvider time,
    ILogger<SecondFactorVerifier> log
) : IDisposable
{
    // Without a transaction, only this lock keeps concurrent requests from using one code twice.
    private readonly SemaphoreSlim _codeLock = new(1, 1);

    private static SecondFactorResult FactorsWereReset =>
        new SecondFactorResult.Refused("The account's second factors were reset. Sign in again.");

    public void Dispose() => _codeLock.Dispose();

    internal async Task<SecondFactorResult> VerifyAsync(
        string user,
        SecondFactorInput? input,
        CancellationToken cancellationToken
    )
    {
        try
        {
            var account = await store.FindAsync(user, cancellationToken);
            emergencyGuard.Update(user, account is not null);
            if (account is null)
            {
                return new SecondFactorResult.NotEnrolled();
            }

            var binding = ChallengeBinding.ForSignIn(user);
            if (input is { Passkey: { } response })
            {
                return await passkeys.VerifyAsync(account, binding, response, input.Party, cancellationToken);
            }

            if (input is { Code: { Length: > 0 } code })
            {
                return await UseCodeAsync(account.Row, code, cancellationToken);
            }

            return new SecondFactorResult.Missing(
                new(
                    account.HasTotp,
                    input is null ? null : await passkeys.CreateChallengeAsync(account, binding, input.Party),
                    [.. account.Passkeys.Select(passkey => passkey.Host).Distinct(StringComparer.Ordinal)]
                )
            );
        }
        catch (DbException e)
        {
            LogNotChecked(user, e.Message);
            return new SecondFactorResult.Unavailable(
                StorageFailure.Describe(e) ?? "The database is unavailable. See the server log for the cause."
            );
        }
        catch (SecretUnavailableException e)
        {
            LogNotChecked(user, e.Message);
            return new SecondFactorResult.Unavailable(
                "The server cannot decrypt the authenticator app's secret. Use a passkey or a recovery code."
            );
        }
    }

    private async Task<SecondFactorResult> UseCodeAsync(
        SecondFactorRow account,
        string code,
        CancellationToken cancellationToken
    )
    {
        await _codeLock.WaitAsync(cancellationToken);
        try
        {
            var result = await store.UpdateAsync(
                account.UserName,
                row =>
                {
                    unsavedAttempts.Apply(row);
                    return VerifyCode(row, code);
                },
                cancellationToken
            );
            unsavedAttempts.Delete(account);
            return result ?? FactorsWereReset;
        }
        catch (DbException e) when (StorageFailure.Describe(e) is { } cause)
        {
            LogNotSaved(account.UserName, e.Message);
            if (await store.FindAsync(account.UserName, cancellationToken) is not { } current)
            {
                return FactorsWereReset;
            }

            return unsavedAttempts.Record(current.Row, row => VerifyCode(row, code))
                ?? new SecondFactorResult.Unavailable(
                    $"Cannot record that this code was used. {cause} "
                        + "Until then, use a passkey, or a new code from the authenticator app in a minute."
                );
        }
        finally
        {
            _codeLock.Release();
        }
    }

    private SecondFactorResult VerifyCode(SecondFactorRow row, string code)
    {
        if (row.TotpSecret is null || !TotpCodes.IsWellFormed(code))
        {
            return RecoveryCodes.Consume(row, code);
        }

        var secret = protector.Unprotect(TotpCodes.GetSecretPurpose(row.UserName), row.TotpSecret);
        return TotpCodes.Verify(row, secret, code, time.GetUtcNow());
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "A sign-in code of {User} could not be saved as used: {Reason}")]
    private partial void LogNotSaved(string user, string reason);

    [LoggerMessage(Level = LogLevel.Error, Message = "The second factor of {User} could not be checked: {Reason}")]
    private partial void LogNotChecked(string user, string reason);
}

/// <summary>The second factor that a sign-in request contains, if any.</summary>
public sealed record SecondFactorInput(string? Code, PasskeyResponse? Passkey, RelyingParty Party)
{
    // Records print their members by default, and the code must never be logged.
    public override string ToString() => nameof(SecondFactorInput);
}
