using Jarvis.Platform.Core;
using Microsoft.Data.Sqlite;
using AccessScope = Jarvis.Safety.AccessScope;

namespace Jarvis.Platform.Auth;

/// <summary>
/// A change of an account's role or scope. What the account has created keeps only the access that the account has both
/// before and after, so that no later change gives anything back.
/// </summary>
internal sealed record AccessChange(Account Before, Account After)
{
    public string User => After.Name;

    /// <summary>The lower of the two roles.</summary>
    public AccountRole Role => Before.Role < After.Role ? Before.Role : After.Role;

    /// <summary>The part that both scopes contain. Null means unrestricted.</summary>
    public AccessScope? Scope => AccessScope.Intersect(Before.Scope, After.Scope);

    public bool IsNarrowing => LosesRights(Before.Role, After.Role) || !Contains(After.Scope, Before.Scope);

    public bool IsWidening => After.Role > Before.Role || !Contains(Before.Scope, After.Scope);

    /// <summary>A device has the lowest role, but its spoken requests have more rights than a viewer.</summary>
    public static bool LosesRights(AccountRole before, AccountRole after) =>
        after < before || (before is AccountRole.Device && after is AccountRole.Viewer);

    private static bool Contains(AccessScope? outer, AccessScope? inner) =>
        outer is null || AccessScope.Nothing.Equals(inner) || outer.Contains(inner);
}

/// <summary>Account data that acts with the account's rights, such as an API key or a schedule.</summary>
internal interface IDelegatedAccess : IAccountData
{
    /// <summary>Restricts the rows in <c>jarvis.db</c>, in the transaction of the change.</summary>
    /// <returns>What was done, such as "revoked the API key ci".</returns>
    IReadOnlyList<string> RestrictRows(SqliteConnection connection, AccessChange change) => [];

    /// <summary>Restricts other state, after the change is committed and the sessions have ended.</summary>
    Task OnAccessChangedAsync(AccessChange change) => Task.CompletedTask;
}
