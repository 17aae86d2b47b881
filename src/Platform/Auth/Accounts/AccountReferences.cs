using Jarvis.Platform.Core;

namespace Jarvis.Platform.Auth;

/// <summary>The scopes of users. Those of single sign-on accounts follow their group mappings.</summary>
internal sealed class AccountReferences(AccountStore store, UserService users)
    : IReferenceSource<CreateUserRequest>,
        IReferenceSource<UpdateUserRequest>
{
    public async Task<IEnumerable<Reference>> ListAsync(CancellationToken cancellationToken) =>
        from account in await store.ListAccountsAsync(cancellationToken)
        where account.HasPassword
        from target in ReferenceTarget.From(account.Scope)
        select new Reference(target, $"User {account.Name}", ScopeReferences.DescribeRemoval(account.Scope))
        {
            PublicSetting = "The scope of a user",
        };

    public IEnumerable<ReferenceTarget> Read(CreateUserRequest request) => ReferenceTarget.From(request.Scope);

    public IEnumerable<ReferenceTarget> Read(UpdateUserRequest request) => ReferenceTarget.From(request.Scope);

    public async Task ReleaseAsync(ReferenceTarget removed)
    {
        foreach (var account in await store.ListAccountsAsync(CancellationToken.None))
        {
            if (account.HasPassword && ScopeReferences.Remove(account.Scope, removed) is { } scope)
            {
                await users.SetAccessAsync(account.Name, account.Role, scope, "Jarvis", CancellationToken.None);
            }
        }
    }
}
