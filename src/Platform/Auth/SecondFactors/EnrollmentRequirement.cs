using System.Data.Common;
using Jarvis.Platform.Core;

namespace Jarvis.Platform.Auth;

/// <summary>Restricts a session to enrollment while its role requires a second factor and the account has none.</summary>
/// <remarks>
/// The result is cached on the session. Each change that could restrict a session ends that session instead.
/// </remarks>
internal sealed class EnrollmentRequirement(
    SecondFactorStore store,
    Documents<SecondFactorPolicy> policies,
    AccountStore accounts
)
{
    /// <summary>Returns whether the session must enroll, or null if the database is unavailable.</summary>
    internal async ValueTask<bool?> EvaluateAsync(ActiveSession session, CancellationToken cancellationToken)
    {
        if (session.IsWall || session.IsEmergency)
        {
            return false;
        }

        if (session.EnrollmentRequired is { } cached)
        {
            return cached;
        }

        try
        {
            var policy = await policies.GetAsync(cancellationToken);
            return session.EnrollmentRequired = await AppliesAsync(
                policy,
                session.User,
                session.Role,
                cancellationToken
            );
        }
        catch (DbException)
        {
            return null;
        }
    }

    /// <summary>For access without a session. Returns whether the account must enroll now.</summary>
    internal async Task<bool> AppliesToAccountAsync(string user, CancellationToken cancellationToken) =>
        await accounts.FindAccountAsync(user, cancellationToken) is { } account
        && await AppliesAsync(await policies.GetAsync(cancellationToken), user, account.Role, cancellationToken);

    /// <summary>An account without a password signs in through its identity provider, which checks the factors.</summary>
    internal async Task<bool> AppliesAsync(
        SecondFactorPolicy policy,
        string user,
        AccountRole role,
        CancellationToken cancellationToken
    ) =>
        policy.IsRequiredFor(role)
        && await store.FindAsync(user, cancellationToken) is null
        && await accounts.FindAccountAsync(user, cancellationToken) is not { PasswordHash: "" };
}

/// <summary>Marks an endpoint that a session can use before it has enrolled a required second factor.</summary>
internal sealed class AllowBeforeEnrollmentMetadata;
