using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Guests;

namespace Jarvis.Monitoring.Problems;

/// <summary>Reports that HA has resources but is disarmed, unless a shutdown by Jarvis needs that right now.</summary>
[AlertKind(Kind, "has HA disarmed")]
internal sealed class HaDisarmedCheck(ClusterReaders readers, TimeProvider time) : IAlertCheck
{
    public const string Kind = "ha-disarmed";

    public TimeSpan Interval => PeriodicChecks.RoutineInterval;

    public async Task<IReadOnlyList<AlertCondition>?> EvaluateAsync(
        AlertCheckContext context,
        CancellationToken cancellationToken
    )
    {
        var cluster = context.Cluster;
        var view = cluster.Current.View;
        if (view.Nodes.Count < 2 || PrivilegeCatalog.ParseMajorVersion(view.Header.Version) < 9)
        {
            return [];
        }

        if (cluster.PlannedDowntime.GetCoverage(cluster.Current, time.GetUtcNow()).IsWholeCluster)
        {
            return null;
        }

        var status = await readers
            .For(cluster, CallerScope.Jarvis)
            .CheckAsync(
                ResourceRef.Cluster,
                "HA status",
                client => client.GetHaStatusAsync(cancellationToken),
                cancellationToken
            );
        if (status is null)
        {
            return null;
        }

        if (!HaManagerState.IsDisarmed(status) || !status.Any(row => row.Type is "service"))
        {
            return [];
        }

        return
        [
            new(
                Kind,
                ResourceRef.Cluster,
                null,
                cluster.Entry.Name,
                AlertSeverity.Warning,
                "HA is disarmed, so it does not recover guests if a node fails.",
                [Evidence.ForMismatch("HA", "disarmed", "armed")]
            ),
        ];
    }
}
