using System.Globalization;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Monitoring.Alerts;
using Jarvis.Server.Monitoring.Detection;

namespace Jarvis.Server.Monitoring.Checks;

/// <summary>Reports failing replication jobs.</summary>
[AlertKind(Kind, "has a failing replication job")]
internal sealed class ReplicationCheck(HealthDataReader healthData, TimeProvider time) : NodeAlertCheck(time)
{
    public const string Kind = "replication";

    public override TimeSpan Interval => PeriodicChecks.RoutineInterval;

    protected override async Task<IReadOnlyList<AlertCondition>?> EvaluateNodeAsync(
        AlertCheckContext context,
        string node,
        CancellationToken cancellationToken
    ) =>
        await healthData.GetFailingReplicationsAsync(context.Cluster, node, cancellationToken) is { } failing
            ? [.. failing.Select(job => CreateCondition(context.Cluster, node, job))]
            : null;

    /// <summary>
    /// Replication to an offline node cannot succeed, so that failure is grouped under the node's alert.
    /// </summary>
    private static AlertCondition CreateCondition(LiveCluster cluster, string node, FailingReplication job)
    {
        var offlineNode =
            job.To is { } to && cluster.Current.Node(to) is not { Status: NodeStatus.Online, Missing: false }
                ? to
                : null;
        return new(
            Kind,
            job.Vmid is { } vmid ? ResourceRef.Guest(vmid) : ResourceRef.Node(node),
            node,
            $"replication {job.Job}",
            offlineNode is null && job.Failures >= 3 ? AlertSeverity.Critical : AlertSeverity.Warning,
            $"Replication job {job.Job} is failing.",
            [
                new("failures", job.Failures.ToString(CultureInfo.InvariantCulture), "0"),
                new("error", job.Error ?? "not reported"),
            ]
        )
        {
            HasVolatileSummary = true,
            Parent = offlineNode is null ? null : (AlertKinds.NodeOffline, ResourceRef.Node(offlineNode)),
        };
    }
}
