using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Jarvis.Server.Monitoring;

/// <summary>Whether what is wrong can be remembered; without that nothing is mended.</summary>
internal sealed class MonitoringHealth(AlertBook alerts, IncidentBook incidents) : IHealthCheck
{
    public async Task<HealthCheckResult> CheckHealthAsync(
        HealthCheckContext context,
        CancellationToken cancellationToken = default
    )
    {
        // Right after the start nothing may have been read yet, which is no trouble.
        await alerts.Entries.TendAsync(cancellationToken);
        await incidents.Entries.TendAsync(cancellationToken);
        return (alerts.Trouble ?? incidents.Trouble) is { } why
            ? HealthCheckResult.Unhealthy($"No alert can be raised and nothing is mended: {why}")
            : HealthCheckResult.Healthy($"{alerts.Active.Count} alerts, {incidents.Open.Count} incidents");
    }
}
