using Jarvis.Integrations.Clusters;

namespace Jarvis.Monitoring.Problems;

/// <summary>Reports unhealthy ZFS pools, and Ceph's health.</summary>
[AlertKind(AlertKinds.PoolHealth, "has an unhealthy storage pool")]
internal sealed class PoolHealthCheck(HealthDataReader healthData, ErrorCatalog catalog, TimeProvider time)
    : NodeAlertCheck(time)
{
    public override TimeSpan Interval => PeriodicChecks.RoutineInterval;

    public override async Task<IReadOnlyList<AlertCondition>?> EvaluateAsync(
        AlertCheckContext context,
        CancellationToken cancellationToken
    )
    {
        var conditions = await base.EvaluateAsync(context, cancellationToken) ?? context.Previous;
        if (await healthData.GetCephHealthAsync(context.Cluster, cancellationToken) is not { } ceph)
        {
            return conditions;
        }

        var pools = conditions.Where(condition => condition.Node is not null);
        return ceph.HasProblem ? [.. pools, CreateCephCondition(context.Cluster, ceph)] : [.. pools];
    }

    protected override async Task<IReadOnlyList<AlertCondition>?> EvaluateNodeAsync(
        AlertCheckContext context,
        string node,
        CancellationToken cancellationToken
    ) =>
        await healthData.GetZfsPoolsAsync(context.Cluster, node, cancellationToken) is { } pools
            ? ComponentConditions.Create(AlertKinds.PoolHealth, node, "ZFS pool", pools, context.Previous)
            : null;

    private AlertCondition CreateCephCondition(LiveCluster cluster, ComponentHealth ceph) =>
        new(
            AlertKinds.PoolHealth,
            ResourceRef.Cluster,
            null,
            cluster.Entry.Name,
            ceph.State is "HEALTH_ERR" ? AlertSeverity.Critical : AlertSeverity.Warning,
            $"Ceph is unhealthy: {ceph.Name}",
            [Evidence.ForMismatch("health", ceph.State, "HEALTH_OK"), .. Explain(ceph)]
        );

    private Evidence[] Explain(ComponentHealth ceph) =>
        Evidence.FromExplanation(catalog.ExplainTask(LogScopes.Storage, ceph.Messages)) is [_, ..] known
            ? known
            : [Evidence.ForAdvice("Run \"ceph health detail\" on a node, which explains each check that fails.")];
}
