using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Nodes;
using Jarvis.Platform.Events;

namespace Jarvis.Monitoring.Problems;

/// <summary>Reports Ceph's noout flag if Jarvis set it for a node reboot and did not clear it.</summary>
[AlertKind(Kind, "still has Ceph's noout flag set")]
internal sealed class CephNooutCheck(MaintenanceFlagLog flagLog, CephLocator ceph, ClusterReaders readers) : IAlertCheck
{
    public const string Kind = "ceph-noout";

    public TimeSpan Interval => PeriodicChecks.RoutineInterval;

    public async Task<IReadOnlyList<AlertCondition>?> EvaluateAsync(
        AlertCheckContext context,
        CancellationToken cancellationToken
    ) =>
        await FindAbandonedNooutAsync(context.Cluster, cancellationToken) is { } flags
            ? [.. flags.Select(flag => CreateCondition(context.Cluster, flag))]
            : null;

    /// <summary>The noout flag that an interrupted node reboot left set, if any. Null if it could not be checked.</summary>
    private async Task<IReadOnlyList<AbandonedFlag>?> FindAbandonedNooutAsync(
        LiveCluster cluster,
        CancellationToken cancellationToken
    )
    {
        AbandonedFlag? record;
        try
        {
            record = (
                await flagLog.FindAbandonedAsync(MaintenanceFlag.Noout, cluster, cancellationToken)
            ).FirstOrDefault();
        }
        catch (EventLogUnavailableException)
        {
            return null;
        }

        if (record is null)
        {
            return [];
        }

        return await readers
            .For(cluster, CallerScope.Jarvis)
            .CheckAsync<IReadOnlyList<AbandonedFlag>>(
                ResourceRef.Cluster,
                "Ceph flags",
                async client =>
                {
                    if (await ceph.FindAsync(cluster, client, cancellationToken) is { } located)
                    {
                        var osds = await client.GetCephOsdsNowAsync(located.Node ?? record.Use.Node, cancellationToken);
                        if (osds.Flags?.Split(',').Contains("noout") is true)
                        {
                            return [record];
                        }

                        await flagLog.CloseAsync(record.Use);
                    }

                    return [];
                },
                cancellationToken
            );
    }

    /// <summary>The reboot's approval ended with its run, and an administrator may rely on the flag by now, so a user clears it.</summary>
    private static AlertCondition CreateCondition(LiveCluster cluster, AbandonedFlag flag) =>
        new(
            Kind,
            ResourceRef.Cluster,
            null,
            cluster.Entry.Name,
            AlertSeverity.Warning,
            $"Jarvis set Ceph's noout flag to reboot {flag.Use.Node} and could not clear it. "
                + $"Once the OSDs of {flag.Use.Node} are up, run this on a node: ceph osd unset noout",
            [Evidence.ForMismatch("noout", "set", "not set", flag.SetAt)]
        );
}
