using Jarvis.Safety;

namespace Jarvis.Server.Messaging;

/// <summary>A link with the role and scope that its account has now. Read it again for each update.</summary>
internal sealed record LinkedUser(MessengerLinkRow Link, Guid AccountId, Role Role, AccessScope? Scope)
{
    public string Name => Link.UserName;

    public string ChatId => Link.ChatId;

    /// <summary>The role requires a second factor that the account does not have.</summary>
    public bool LacksSecondFactor { get; init; }

    /// <summary>The account uses single sign-on, and has not signed in for too long.</summary>
    public bool IsSignInOverdue { get; init; }

    /// <summary>Whether the link gives no access for now.</summary>
    public bool IsSuspended => LacksSecondFactor || IsSignInOverdue;

    public bool SeesEverything => Role is Role.Admin && Scope is null && !IsSignInOverdue;

    public bool IsOperator => Role >= Role.Operator && !IsSuspended;

    /// <summary>A fix runs as its runbook, which has no scope, so a user with a scope cannot approve it.</summary>
    public bool CanReviewFixes => IsOperator && Scope is null;

    /// <summary>Creates the caller for the assistant, which acts on this user's messages.</summary>
    public Caller.Model CreateModelCaller() =>
        new()
        {
            User = Name,
            Role = Role,
            Access = Scope,
            AccountId = AccountId,
        };

    /// <summary>Creates the caller for this user's decisions.</summary>
    public Caller.Messenger CreateCaller(MessengerBot bot) =>
        new()
        {
            User = Name,
            Service = bot.Messenger.Service,
            MayApproveRed = bot.AllowsRedApprovals,
            Role = Role,
            Access = Scope,
            AccountId = AccountId,
        };
}
