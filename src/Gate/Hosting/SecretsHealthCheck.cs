using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Jarvis.Gate.Hosting;

/// <summary>Reports the secrets that must be entered again.</summary>
internal sealed class SecretsHealthCheck(LostSecretStore lostSecrets) : IHealthCheck
{
    public async Task<HealthCheckResult> CheckHealthAsync(
        HealthCheckContext context,
        CancellationToken cancellationToken = default
    ) =>
        await lostSecrets.ListAsync(cancellationToken) switch
        {
            null => HealthCheckResult.Degraded(
                "The stored secrets cannot be checked, because the settings cannot be read."
            ),
            [] => HealthCheckResult.Healthy(),
            var lost => HealthCheckResult.Degraded(
                $"These secrets are lost and must be entered again: {string.Join(", ", lost.Select(s => s.Name).Distinct())}."
            ),
        };
}
