using System.Data.Common;
using Jarvis.Server.Platform.Persistence;

namespace Jarvis.Server.Auth.Accounts;

/// <summary>
/// Stores the <see cref="SignInPolicy"/>. Every method throws <see cref="DbException"/> while the database is unavailable.
/// </summary>
internal sealed class SignInPolicyStore(AppDb db)
{
    public Task<SignInPolicy> GetAsync(CancellationToken cancellationToken) =>
        db.ReadAsync(
            context => new SignInPolicy
            {
                RequireRecentSignIn = context
                    .Find<SignInPolicyEntity>(SignInPolicyEntity.SingleRowId)
                    ?.RequireRecentSignIn
                    ?? true,
            },
            cancellationToken
        );

    public Task SaveAsync(SignInPolicy policy, CancellationToken cancellationToken) =>
        db.WriteAsync(
            context => context.Upsert(new SignInPolicyEntity { RequireRecentSignIn = policy.RequireRecentSignIn }),
            cancellationToken
        );
}
