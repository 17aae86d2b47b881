using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Auth;
using Jarvis.Safety;

namespace Jarvis.Assistant.Chat;

/// <summary>Adds, lists and cancels the standing requests of a caller's account. No other account can reach them.</summary>
internal sealed class StandingRequestService(
    StandingRequestStore store,
    AccountStore accounts,
    LiveClusters clusters,
    TimeProvider time
)
{
    /// <summary>Returns the stored request.</summary>
    /// <exception cref="WrongStateException">The caller cannot own a request, or a limit has been reached.</exception>
    public async Task<StandingRequest> AddAsync(
        StandingRequest request,
        Caller caller,
        Turn turn,
        CancellationToken cancellationToken
    )
    {
        var owner = await FindOwnerAsync(caller, cancellationToken)
            ?? throw new WrongStateException(
                "A standing request runs with the access of an account, so a key with less access cannot set one."
            );
        var owned = request with
        {
            UserName = owner,
            AccountId = caller.AccountId,
            ConversationId = ChatChannels.HasConversation(turn.Channel) ? turn.Conversation : null,
            Tainted = request.Question is not null && (turn.Tainted || caller is not (Caller.Operator or Caller.Model)),
        };
        return await store.AddAsync(owned, cancellationToken)
            ?? throw new WrongStateException(
                $"The limit of {StandingRequestStore.MaxRequestsPerUser} standing requests per user, or "
                    + $"{StandingRequestStore.MaxRequests} in total, has been reached. Cancel some first."
            );
    }

    public async Task<List<StandingRequestView>> ListAsync(Caller caller, CancellationToken cancellationToken)
    {
        var owner = await FindOwnerAsync(caller, cancellationToken);
        return
        [
            .. (await store.ListAsync(cancellationToken)).Where(request => request.UserName == owner).Select(ToView),
        ];
    }

    /// <summary>Returns false if the caller has no such request.</summary>
    public async Task<bool> CancelAsync(long id, Caller caller, CancellationToken cancellationToken)
    {
        if (
            await store.FindAsync(id, cancellationToken) is not { } request
            || request.UserName != await FindOwnerAsync(caller, cancellationToken)
        )
        {
            return false;
        }

        await store.RemoveAsync(id, cancellationToken);
        return true;
    }

    /// <summary>Returns null for a key that is more limited than its account, and for automation.</summary>
    private async Task<string?> FindOwnerAsync(Caller caller, CancellationToken cancellationToken) =>
        caller switch
        {
            Caller.Operator or Caller.Model => caller.Person,
            Caller.ApiKey
            or Caller.McpClient
                when caller.Scope is null
                    && await accounts.FindAccountAsync(caller.Person!, cancellationToken) is { } account
                    && caller.Access?.Contains(account.Scope) is not false => caller.Person,
            _ => null,
        };

    private StandingRequestView ToView(StandingRequest request) =>
        new(
            request.Id,
            request.Kind,
            request.Describe(clusters),
            request.Condition is null
                ? null
                : request.PendingReport ?? ConditionCheck.Create(request, clusters, time.GetUtcNow()).Summarize(),
            request.NextRunAt,
            request.ExpiresAt,
            request.ConversationId
        );
}
