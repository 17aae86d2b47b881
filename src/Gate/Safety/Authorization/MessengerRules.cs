namespace Jarvis.Safety;

/// <summary>The gate's rules for a <see cref="Caller.Messenger"/>. Each returns the refusal, or null.</summary>
internal static class MessengerRules
{
    /// <summary>A message in a chat service goes to the assistant, which is the caller of any resulting call.</summary>
    public static Verdict? CheckRequester(Caller caller) =>
        caller is Caller.Messenger
            ? new(VerdictCode.DenyRole, "A button in a chat service can only approve or deny a request.")
            : null;

    /// <summary>Checks the user and the form of the decision, before the request is read.</summary>
    public static async Task<Verdict?> AuthorizeAsync(
        Caller.Messenger user,
        Decision decision,
        HostDelegates host,
        CancellationToken cancellationToken
    )
    {
        var currentRole = await host.RoleOf(user.User, cancellationToken);
        if (user.Role < Role.Operator || currentRole is not >= Role.Operator)
        {
            return new(VerdictCode.DenyRole, "Approving or denying a request requires the operator role.");
        }

        return CheckForm(decision) ?? await DeletedAccounts.CheckAsync(user, host, cancellationToken);
    }

    /// <summary>Checks whether the request can be approved in a chat service. Other callers pass.</summary>
    public static Verdict? CheckApproval(Approval approval, Caller by)
    {
        if (by is not Caller.Messenger user)
        {
            return null;
        }

        // Every user-only tool, such as the deletion of a guest, is ORANGE.
        if (approval.Tier is Tier.Orange || approval.KeywordRequired)
        {
            return new(VerdictCode.DenyRole, "This action can be approved only in the dashboard.");
        }

        if (approval.Plan.AsksForSecret is { } secret)
        {
            return SecretRules.RefuseWithoutSecret(secret);
        }

        return approval.Tier is Tier.Red && !user.MayApproveRed
            ? new(VerdictCode.DenyRole, "An administrator has not allowed RED actions to be approved in this chat.")
            : null;
    }

    private static Verdict? CheckForm(Decision decision) =>
        decision switch
        {
            Decision.Deny => null,
            Decision.Approve { Seen: null } => new(VerdictCode.DenyArgs, "The approval must name the reviewed plan."),
            Decision.Approve { Keyword: null, Passkey: null, Run: true } => null,
            _ => new(VerdictCode.DenyRole, "A chat service can only approve a request as it is, or deny it."),
        };
}
