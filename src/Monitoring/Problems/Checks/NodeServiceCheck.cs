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
            ? CreateConditions(node, services)
            : null;

    private static List<AlertCondition> CreateConditions(string node, IReadOnlyList<ComponentHealth> services)
    {
        var failed = services.Where(s => s.HasProblem).Select(s => s.Name).ToList();
        return failed.Count == 0
            ? []
            :
            [
                new(
                    AlertKinds.ServiceFailed,
                    ResourceRef.Node(node),
                    node,
                    node,
                    AlertSeverity.Warning,
                    $"{string.Join(", ", failed)} failed on {node}.",
                    [.. failed.Select(f => Evidence.ForMismatch(f, "failed", "active"))]
                )
                {
                    Facts = AlertFacts.Write(new ItemFacts(failed.ConvertAll(name => new AlertItem(name)))),
                },
            ];
    }
}
