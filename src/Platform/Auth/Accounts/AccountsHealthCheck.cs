using System.Data.Common;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Jarvis.Platform.Auth;

/// <summary>Reports whether users can sign in.</summary>
internal sealed class AccountsHealthCheck(AccountStore store, SigningKey key) : IHealthCheck
{
    public async Task<HealthCheckResult> CheckHealthAsync(
        HealthCheckContext context,
        CancellationToken cancellationToken = default
    )
    {
        if (store.DatabaseError is not null)
        {
            return HealthCheckResult.Degraded("The database is unavailable; only emergency sign-in works.");
        }

        if (key.StorageError is not null)
        {
            return HealthCheckResult.Degraded(
                "The signing key cannot be saved; all users must sign in again after a restart."
            );
        }

        try
        {
            return await store.HasAccountsAsync(cancellationToken)
                ? HealthCheckResult.Healthy()
                : HealthCheckResult.Degraded("No account exists yet.");
        }
        catch (DbException)
        {
            return HealthCheckResult.Degraded("The accounts cannot be read; see the server log.");
        }
    }
}
