using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Safety;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Jarvis.Server;

/// <summary>
/// Reports every database that cannot be used. The result is Degraded, not Unhealthy: a restart would not help, and a
/// proxy must keep routing to the live view and the emergency sign-in.
/// </summary>
internal sealed class StorageHealth(
    StorageGuard guard,
    AppDb appDb,
    SafetyKernel kernel,
    EventLog events,
    MetricHistory history,
    IEnumerable<IDocuments> documents
) : IHealthCheck
{
    private const int MaxNamedDocuments = 10;

    public Task<HealthCheckResult> CheckHealthAsync(
        HealthCheckContext context,
        CancellationToken cancellationToken = default
    ) => Task.FromResult(Check());

    public HealthCheckResult Check()
    {
        (string Database, string? Problem)[] stores =
        [
            (AppDb.Name, appDb.UnavailableReason ?? appDb.WriteError),
            (DataFiles.Safety, kernel.Audit.Trouble),
            (DataFiles.Events, events.Health is { Available: false } log ? log.Error : null),
            (DataFiles.History, history.Health is { Available: false } metrics ? metrics.Error : null),
        ];
        var problems = (
            from store in stores
            let problem = guard.DescribeLoss(store.Database) ?? store.Problem
            where problem is not null
            select $"{store.Database} is unavailable: {problem.TrimEnd('.')}."
        ).ToList();
        var damaged = documents
            .SelectMany(kind => kind.Damaged)
            .Order(StringComparer.Ordinal)
            .Take(MaxNamedDocuments)
            .ToList();
        if (damaged.Count > 0)
        {
            problems.Add(
                $"{AppDb.Name} has damaged documents: {string.Join(", ", damaged)}. Save them again, or restore a backup."
            );
        }

        return problems.Count == 0
            ? HealthCheckResult.Healthy()
            : HealthCheckResult.Degraded(string.Join(' ', problems));
    }
}
