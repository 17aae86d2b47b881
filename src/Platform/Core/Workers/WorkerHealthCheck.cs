using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Jarvis.Platform.Core;

/// <summary>Reports the background jobs that are failing.</summary>
internal sealed class WorkerHealthCheck(WorkerSupervisor supervisor) : IHealthCheck
{
    public Task<HealthCheckResult> CheckHealthAsync(
        HealthCheckContext context,
        CancellationToken cancellationToken = default
    )
    {
        var failing = supervisor.FailingJobs;
        return Task.FromResult(
            failing.Count == 0
                ? HealthCheckResult.Healthy("No background job is failing.")
                : HealthCheckResult.Degraded($"Failing: {string.Join(", ", failing)}. The server log has the cause.")
        );
    }
}
