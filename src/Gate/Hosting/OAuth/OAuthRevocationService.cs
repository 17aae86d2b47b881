using Jarvis.Platform.Auth;
using Jarvis.Platform.Events;
using Jarvis.Safety;

namespace Jarvis.Gate.Hosting;

/// <summary>Revokes OAuth grants and withdraws their approval requests.</summary>
internal sealed class OAuthRevocationService(
    OAuthGrantStore grants,
    OAuthClientStore clients,
    SafetyKernel kernel,
    EventLog events
)
{
    public async Task RevokeAsync(OAuthGrantRow grant, CurrentUser user, CancellationToken cancellationToken)
    {
        if (await grants.RemoveAsync(grant.Id, cancellationToken))
        {
            CompleteRevocation(grant, user);
        }
    }

    /// <summary>Revokes a grant because of a client's request. The client cannot cancel this by disconnecting.</summary>
    public async Task RevokeAutomaticallyAsync(OAuthGrantRow grant, string reason)
    {
        if (!await grants.RemoveAsync(grant.Id, CancellationToken.None))
        {
            return;
        }

        events.PostUserEvent(
            "oauth.revoked",
            Severity.Warning,
            grant.Owner,
            $"Revoked the app {grant.Name} of {grant.Owner}: {reason}"
        );
        kernel.Approvals.WithdrawForRevoked(caller => (caller as Caller.McpClient)?.Key == grant.Name);
    }

    /// <summary>Deletes a client and revokes its grants. Returns false if it does not exist.</summary>
    public async Task<bool> RemoveClientAsync(Guid id, CurrentUser user, CancellationToken cancellationToken)
    {
        if (await clients.RemoveAsync(id, cancellationToken) is not { } revoked)
        {
            return false;
        }

        // A client's name can be untrusted text, so the event names its ID.
        events.PostUserEvent(
            "oauth.unregistered",
            Severity.Info,
            user.Name,
            $"{user.Name} deleted the OAuth client {id}"
        );
        foreach (var grant in revoked)
        {
            CompleteRevocation(grant, user);
        }

        return true;
    }

    private void CompleteRevocation(OAuthGrantRow grant, CurrentUser user)
    {
        events.PostUserEvent("oauth.revoked", Severity.Warning, user.Name, $"{user.Name} revoked the app {grant.Name}");
        foreach (var actor in ApiKeyCallerFactory.GetActorNames(grant.ToApiKey()))
        {
            kernel.Approvals.Withdraw(actor, CallerFactory.CreateOperator(user, kernel));
        }
    }
}
