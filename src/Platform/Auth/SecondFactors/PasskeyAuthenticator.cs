using System.Data.Common;

namespace Jarvis.Platform.Auth;

/// <summary>Prompts for an existing passkey and verifies the response. Each challenge works once.</summary>
internal sealed partial class PasskeyAuthenticator(
    SecondFactorStore store,
    ChallengeCache challenges,
    TimeProvider time,
    ILogger<PasskeyAuthenticator> log
)
{
    /// <summary>Returns null if the account has no passkey for this host name.</summary>
    internal async Task<PasskeyChallenge?> CreateChallengeAsync(
        AccountFactors account,
        ChallengeBinding binding,
        RelyingParty party
    )
    {
        if (account.GetPasskeys(party).Count == 0)
        {
            return null;
        }

        using var ceremony = new PasskeyCeremony(account, party);
        var (optionsJson, state) = await ceremony.BeginAssertionAsync();
        return new(challenges.Add(binding, state), optionsJson);
    }

    internal async Task<SecondFactorResult> VerifyAsync(
        AccountFactors account,
        ChallengeBinding binding,
        PasskeyResponse response,
        RelyingParty party,
        CancellationToken cancellationToken
    )
    {
        if (challenges.Take(response.ChallengeId, binding) is not { } state)
        {
            return new SecondFactorResult.Refused(
                "The passkey prompt has expired, was already used or belongs to another request. Try again."
            );
        }

        using var ceremony = new PasskeyCeremony(account, party);
        var (passkey, error) = await ceremony.VerifyAssertionAsync(state, response.Credential);
        if (passkey is null)
        {
            return new SecondFactorResult.Refused($"The passkey was not accepted. {error}");
        }

        try
        {
            if (!await store.MarkPasskeyUsedAsync(passkey.Id, passkey.SignCount, time.GetUtcNow(), cancellationToken))
            {
                return new SecondFactorResult.Refused("The passkey was removed from the account.");
            }
        }
        catch (DbException e)
        {
            // A full disk must not lock the user out. The consumed challenge already prevents a replay.
            LogNotSaved(e.Message);
        }

        return new SecondFactorResult.Verified("a passkey");
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "The use of a passkey could not be saved: {Reason}")]
    private partial void LogNotSaved(string reason);
}
