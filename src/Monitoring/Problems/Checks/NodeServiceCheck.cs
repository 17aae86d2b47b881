using Jarvis.Integrations.Clusters;

namespace Jarvis.Monitoring.Problems;

/// <summary>Reports the failed systemd services of nodes.</summary>
[AlertKind(AlertKinds.ServiceFailed, "has a failed service")]
internal sealed class NodeServiceCheck(HealthDataReader healthData, TimeProvider time) : NodeAlertCheck(time)
{
    public override TimeSpan Interval => PeriodicChecks.RoutineInterval;

    protected override async Task<IReadOnlyList<AlertCondition>?> EvaluateNodeAsync(
        AlertCheckContext context,
        string node,
        CancellationToken cancellationToken
    ) =>
        await healthData.GetServicesAsync(context.Cluster, node, cancellationToken) is { } services
            ? [.. services.Where(service => service.HasProblem).Select(service => CreateCondition(node, service.Name))]
            : null;

    private static AlertCondition CreateCondition(string node, string service) =>
        new(
            AlertKinds.ServiceFailed,
            ResourceRef.Node(node),
            node,
            node,
            AlertSeverity.Warning,
            FailingItems.Summarize(AlertKinds.ServiceFailed, [service], node),
            [Evidence.ForMismatch(service, "failed", "active")]
        )
        {
            Item = service,
            Facts = AlertFacts.Write(new ItemFacts([new(service)])),
        };
}
