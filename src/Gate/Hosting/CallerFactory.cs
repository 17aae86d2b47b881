using System.Data.Common;
using Jarvis.Platform.Auth;
using Jarvis.Safety;

namespace Jarvis.Gate.Hosting;

/// <summary>
/// Maps accounts to kernel callers. This is the only place where account roles are converted to kernel roles.
/// </summary>
internal sealed class CallerFactory(AccountStore accounts, SessionService sessionService)
{
    public static Role ToSafetyRole(AccountRole role) =>
        role switch
        {
            AccountRole.Admin => Role.Admin,
            // A voice device can do whatever an operator can do without the web UI.
            AccountRole.Operator or AccountRole.Device => Jarvis.Safety.Role.Operator,
            _ => Role.Viewer,
        };

    /// <summary>
    /// Returns the account's current role, or null if it was deleted. While the database is unavailable, uses the role
    /// of the user's active sessions, including an emergency session: a role change would have ended them.
    /// </summary>
    public async ValueTask<Role?> GetCurrentRoleAsync(string user, CancellationToken cancellationToken) =>
        (await GetCurrentAccessAsync(user, cancellationToken))?.Role;

    /// <summary>Returns the account's current scope. A deleted account can access nothing.</summary>
    public async ValueTask<AccessScope?> GetCurrentScopeAsync(string user, CancellationToken cancellationToken) =>
        await GetCurrentAccessAsync(user, cancellationToken) is { } access ? access.Scope : AccessScope.Nothing;

    public async ValueTask<Guid?> GetAccountIdAsync(string user, CancellationToken cancellationToken) =>
        (await GetCurrentAccessAsync(user, cancellationToken))?.AccountId;

    /// <summary>Like <see cref="GetCurrentRoleAsync"/>, with the account's current scope and its ID.</summary>
    public async ValueTask<AccountAccess?> GetCurrentAccessAsync(string user, CancellationToken cancellationToken)
    {
        try
        {
            return await accounts.FindAccountAsync(user, cancellationToken) is { } account
                ? new(account.Role, account.Scope) { AccountId = account.Id }
                : null;
        }
        catch (DbException)
        {
            var session = (await sessionService.ListAsync(cancellationToken))
                .Where(s => s.User == user && !s.IsWall)
                .MaxBy(s => ToSafetyRole(s.Role));
            return session is null ? null : new(session.Role, session.Scope) { AccountId = session.AccountId };
        }
    }

    /// <summary>Creates the caller for a model acting in this user's conversation.</summary>
    public static Caller.Model CreateModelCaller(CurrentUser user) =>
        new()
        {
            User = user.Name,
            Role = ToSafetyRole(user.Role),
            Access = user.Scope,
            AccountId = user.AccountId,
        };

    /// <summary>Creates the model caller for an account name. Returns null if the account was deleted.</summary>
    public async ValueTask<Caller.Model?> CreateModelCallerAsync(string user, CancellationToken cancellationToken) =>
        await GetCurrentAccessAsync(user, cancellationToken) is { } access
            ? new()
            {
                User = user,
                Role = access.Role,
                Access = access.Scope,
                AccountId = access.AccountId,
            }
            : null;

    public static Caller.Operator CreateOperator(CurrentUser user, SafetyKernel kernel, bool confirmed = false)
    {
        var session = user.Session.ToString("N");
        return new()
        {
            User = user.Name,
            Session = session,
            Role = ToSafetyRole(user.Role),
            Access = user.Scope,
            AccountId = user.AccountId,
            Confirmed = confirmed,
            BreakGlass = kernel.BreakGlasses.FirstOrDefault(g => g.User == user.Name && g.Session == session),
        };
    }
}

/// <summary>The current role and scope of an account.</summary>
internal readonly record struct AccountAccess(AccountRole AccountRole, AccessScope? Scope)
{
    /// <summary>The role of the account's own requests. A device lends it to no key or app.</summary>
    public Role Role => CallerFactory.ToSafetyRole(AccountRole);

    /// <summary>Null during an emergency sign-in.</summary>
    public Guid? AccountId { get; init; }
}
