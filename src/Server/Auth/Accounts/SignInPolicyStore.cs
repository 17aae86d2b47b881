using System.Data.Common;
using Jarvis.Server.Events;
using Jarvis.Server.Platform.Persistence;
using Microsoft.EntityFrameworkCore;

namespace Jarvis.Server.Auth.Accounts;

/// <summary>
/// Stores the <see cref="SignInPolicy"/>. Every method throws <see cref="DbException"/> while the database is unavailable.
/// </summary>
internal sealed class SignInPolicyStore(AppDb db, EventLog events)
{
    public async Task<SignInPolicy> GetAsync(CancellationToken cancellationToken)
    {
        var row = await db.ReadAsync(
            context => context.Find<SignInPolicyEntity>(SignInPolicyEntity.SingleRowId),
            cancellationToken
        );
        var isOff =
            row is { RequireRecentSignIn: false } && (row.IsChosen || await ConfirmChoiceAsync(cancellationToken));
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

    /// <summary>Returns whether the event log shows that an administrator has set the rule, and stores that if so.</summary>
    private async Task<bool> ConfirmChoiceAsync(CancellationToken cancellationToken)
    {
        try
        {
            var changes = await events.ReadAfterAsync(0, "auth.policy-changed", 1, cancellationToken);
            if (changes.Count == 0)
            {
                return false;
            }
        }
        catch (EventLogUnavailableException)
        {
            return false;
        }

        await db.WriteAsync(
            context => context.Set<SignInPolicyEntity>().ExecuteUpdate(s => s.SetProperty(e => e.IsChosen, true)),
            cancellationToken
        );
        return true;
    }
}
