using Jarvis.Server.Clusters.Queries.Checks;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Monitoring.Alerts;

namespace Jarvis.Server.Monitoring.Detection.Periodic;

/// <summary>Alert conditions about Ceph.</summary>
internal static class CephConditions
{
    /// <summary>The reboot's approval ended with its run, and an administrator may rely on the flag by now, so a user clears it.</summary>
    public static AlertCondition AbandonedNoout(LiveCluster cluster, NooutRecord flag) =>
        new(
            AlertKinds.CephNoout,
            "cluster",
            null,
            cluster.Entry.Name,
            AlertSeverity.Warning,
            $"Jarvis set Ceph's noout flag to reboot {flag.Node} and could not clear it. "
                + $"Once the OSDs of {flag.Node} are up, run this on a node: ceph osd unset noout",
            [new("noout", "set", "not set", flag.SetAt)]
        );
}
