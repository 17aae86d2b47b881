using Jarvis.Safety;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Jarvis.Gate.Hosting;

/// <summary>Reports whether the audit log is writable and intact, and whether the kill switch is on.</summary>
internal sealed class GateHealthCheck(SafetyKernel kernel) : IHealthCheck
{
    public Task<HealthCheckResult> CheckHealthAsync(
        HealthCheckContext context,
        CancellationToken cancellationToken = default
    ) => Task.FromResult(Check());

    private HealthCheckResult Check()
    {
        if (kernel.Audit.Trouble is { } problem)
        {
            return HealthCheckResult.Degraded($"Changes are blocked because safety.db is unavailable: {problem}");
        }

        if (kernel.Audit.Damage is not null)
        {
            return HealthCheckResult.Degraded("The audit log is damaged; verify it.");
        }

        return kernel.KillSwitch.State.Active
            ? HealthCheckResult.Healthy("the kill switch is on")
            : HealthCheckResult.Healthy();
    }
}
