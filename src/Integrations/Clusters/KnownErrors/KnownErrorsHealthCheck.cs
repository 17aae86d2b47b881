using Jarvis.Safety;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Jarvis.Integrations.Clusters;

/// <summary>Reports the entries of the user's file that cannot be used.</summary>
internal sealed class KnownErrorsHealthCheck(ErrorCatalog catalog, ToolCatalogue tools) : IHealthCheck
{
    public Task<HealthCheckResult> CheckHealthAsync(
        HealthCheckContext context,
        CancellationToken cancellationToken = default
    )
    {
        var errors = catalog.GetUserErrors(tools);
        return Task.FromResult(
            errors.Count > 0
                ? HealthCheckResult.Degraded(CatalogError.Summarize(errors))
                : HealthCheckResult.Healthy($"custom entries: {catalog.ReadUserEntries().Entries.Count}")
        );
    }
}
