using Jarvis.Platform.Core;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Jarvis.Monitoring.Problems;

/// <summary>Reports whether the alert and incident stores are available. No fixes run without them.</summary>
internal sealed class MonitoringHealthCheck(AlertStore alerts, IncidentStore incidents) : IHealthCheck
{
    public async Task<HealthCheckResult> CheckHealthAsync(
        HealthCheckContext context,
        CancellationToken cancellationToken = default
    )
    {
        // Right after startup the stores may not be loaded yet, which is not an error.
        await alerts.Entries.TryCatchUpAsync(cancellationToken);
        await incidents.Entries.TryCatchUpAsync(cancellationToken);
        return (alerts.Error ?? incidents.Error) is { } reason
            ? HealthCheckResult.Unhealthy($"Alerts and fixes are suspended: {reason}")
            : HealthCheckResult.Healthy(
                $"{Plural.Format(alerts.Active.Count, "alert")}, {Plural.Format(incidents.Open.Count, "incident")}"
            );
    }
}
