using System.Data.Common;
using Jarvis.Platform.Core;

namespace Jarvis.Platform.Auth;

/// <summary>
/// Stores the <see cref="SignInPolicy"/>. Every method throws <see cref="DbException"/> while the database is unavailable.
/// </summary>
internal sealed class SignInPolicyStore(AppDb db)
{
    public async Task<SignInPolicy> GetAsync(CancellationToken cancellationToken)
    {
        var row = await db.ReadAsync(
            context => context.Find<SignInPolicyEntity>(SignInPolicyEntity.SingleRowId),
            cancellationToken
        );
        var isOff = row is { RequireRecentSignIn: false, IsChosen: true };
        return new() { RequireRecentSignIn = !isOff };
    }

    public Task SaveAsync(SignInPolicy policy, CancellationToken cancellationToken) =>
        db.WriteAsync(
            context =>
                context.Upsert(
                    new SignInPolicyEntity { RequireRecentSignIn = policy.RequireRecentSignIn, IsChosen = true }
                ),
            cancellationToken
        );
}
