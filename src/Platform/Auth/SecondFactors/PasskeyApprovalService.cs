using System.Data.Common;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Safety;

namespace Jarvis.Platform.Auth;

/// <summary>
/// Verifies a passkey in place of the approval passphrase. A challenge is valid once, in one session, for one approval
/// request and the plan that the user reviewed.
/// </summary>
internal sealed class PasskeyApprovalService(
    SecondFactorStore store,
    Documents<SecondFactorPolicy> policies,
    PasskeyAuthenticator passkeys,
    EventLog events
)
{
    private static ApiError NotAllowed =>
        ApiError.Forbidden(
            "PASSKEY_APPROVAL_OFF",
            "Operators cannot approve with a passkey. Enter the approval passphrase, or ask an administrator to allow it."
        );

    private static ApiError NoPasskey =>
        ApiError.Conflict("NO_PASSKEY", "Your account has no passkey for this host name. Add one in Settings.");

    public async Task<Result<PasskeyChallenge, ApiError>> CreateChallengeAsync(
        CurrentUser user,
        string approvalId,
        string planDigest,
        RelyingParty party,
        CancellationToken cancellationToken
    )
    {
        if (!await IsAllowedAsync(user, cancellationToken))
        {
            return NotAllowed;
        }

        var binding = ChallengeBinding.ForApproval(user, approvalId, planDigest);
        if (
            await store.FindAsync(user.Name, cancellationToken) is not { } account
            || await passkeys.CreateChallengeAsync(account, binding, party) is not { } challenge
        )
        {
            return NoPasskey;
        }

        return challenge;
    }

    /// <summary>Returns null if the passkey is valid for this request and plan.</summary>
    public async Task<ApiError?> VerifyAsync(
        CurrentUser user,
        string approvalId,
        string planDigest,
        PasskeyResponse response,
        RelyingParty party,
        CancellationToken cancellationToken
    )
    {
        AccountFactors? account;
        try
        {
            if (!await IsAllowedAsync(user, cancellationToken))
            {
                return NotAllowed;
            }

            account = await store.FindAsync(user.Name, cancellationToken);
        }
        catch (DbException)
        {
            return ApiError.Unavailable(
                "SECOND_FACTOR_UNAVAILABLE",
                "Cannot check the passkey: the database is unavailable. Enter the approval passphrase instead."
            );
        }

        if (account is null)
        {
            return NoPasskey;
        }

        var binding = ChallengeBinding.ForApproval(user, approvalId, planDigest);
        var result = await passkeys.VerifyAsync(account, binding, response, party, cancellationToken);
        if (result is SecondFactorResult.Verified)
        {
            return null;
        }

        events.PostUserEvent(
            "mfa.refused",
            Severity.Warning,
            user.Name,
            $"The passkey of {user.Name} was refused for an approval"
        );
        return ApiError.Forbidden(
            "SECOND_FACTOR_WRONG",
            (result as SecondFactorResult.Refused)?.Reason ?? "The passkey was not accepted."
        );
    }

    private async Task<bool> IsAllowedAsync(CurrentUser user, CancellationToken cancellationToken) =>
        (await policies.GetAsync(cancellationToken)).AllowsPasskeyApproval(user.Role);
}
