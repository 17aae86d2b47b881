using Jarvis.Platform.Core;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Jarvis.Platform.Events;

/// <summary>Reports whether events are being recorded.</summary>
internal sealed class EventLogHealthCheck(EventLog events) : IHealthCheck
{
    public Task<HealthCheckResult> CheckHealthAsync(
        HealthCheckContext context,
        CancellationToken cancellationToken = default
    ) =>
        Task.FromResult(
            events.Health switch
            {
                { Available: false, Error: var reason } => HealthCheckResult.Unhealthy(
                    $"Events are not being recorded: {reason}"
                ),
                { Error: { } reason } => HealthCheckResult.Degraded(reason),
                var health => HealthCheckResult.Healthy(
                    $"{Plural.Format(health.LastId, "event")}; {health.BytesWrittenToday / 1024} KiB written today"
                ),
            }
        );
}
