using Jarvis.Platform.Events;

namespace Jarvis.Platform.Auth;

/// <summary>Revokes the credentials of an account whose password was replaced.</summary>
public sealed class CredentialService(
    AccountStore accounts,
    AccountDataCleaner cleaner,
    WallTokenService wallTokens,
    EventLog events
)
{
    /// <summary>Call it after the account's sessions have ended, so that none of them can create more.</summary>
    public async Task RevokeAsync(string user, CredentialKinds kinds)
    {
        var revoked = await accounts.RevokeCredentialsAsync(user, kinds, CancellationToken.None);
        if (revoked.Count == 0)
        {
            return;
        }

        events.PostUserEvent(
            "user.access-revoked",
            Severity.Warning,
            user,
            $"The new password of {user} revoked {Credential.Describe(revoked)}"
        );
        await CompleteAsync(user);
    }

    /// <summary>Ends the sessions and requests of credentials that no longer exist.</summary>
    public async Task CompleteAsync(string user)
    {
        await wallTokens.EndInvalidSessionsAsync(CancellationToken.None);
        await cleaner.OnCredentialsRevokedAsync(user);
    }
}
