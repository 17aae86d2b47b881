using Jarvis.Integrations.Clusters;

namespace Jarvis.Assistant.Investigation;

/// <summary>Finds a node that sends no statistics, and a cluster without quorum.</summary>
internal static class ClusterStateRules
{
    public static RuleMatch? MatchStatusDaemon(FaultCase fault)
    {
        if (
            fault.Node is not { Online: true, IsReporting: false } node
            || fault.Symptom.IsTaskFailure()
            || fault.Symptom is Symptom.Rebooted or Symptom.Locked
        )
        {
            return null;
        }

        var sinceStart = fault
            .History.Where(entry => entry.IsBootSeparator || entry.Program is "kernel" or "systemd")
            .Reverse()
            .TakeWhile(entry => !entry.IsBootSeparator && !entry.Has(LogTag.StatusDaemonStarted))
            .Reverse()
            .ToList();
        var crash = sinceStart.FindAll(entry => entry.Has(LogTag.StatusDaemonFailed));
        var stop = sinceStart.FindAll(entry => entry.Has(LogTag.StatusDaemonStopped));
        var state = (crash, stop) switch
        {
            ([_, ..], _) => "has crashed",
            (_, [_, ..]) => "was stopped",
            _ => "has stopped or is waiting for a storage",
        };
        return new(
            Causes.StatusDaemon,
            $"{node.Name} sends no statistics, because its status daemon pvestatd {state}. Its guests are not affected.",
            $"Restart the service with systemctl restart pvestatd on {node.Name}. "
                + "If it hangs again, look for a storage that does not respond (pvesm status).",
            [
                .. RuleMatch.Quote(crash.Concat(stop).TakeLast(3)),
                RuleMatch.State($"Proxmox reports the status of {node.Name} as unknown."),
            ]
        )
        {
            // A daemon that does not run explains the missing status, whatever else is wrong with the node.
            Strength = fault is { Guest: null, StorageName: null } && crash.Count + stop.Count > 0 ? 30 : 0,
        };
    }

    /// <summary>Proxmox refuses many requests without quorum before it creates a task.</summary>
    public static RuleMatch? MatchQuorum(FaultCase fault)
    {
        var isAffected = fault.Symptom.IsTaskFailure() || fault.Symptom is Symptom.Unspecified || fault.IsLeftStopped;
        if (!isAffected || fault is not { Facts.Quorate: false, Failure: null })
        {
            return null;
        }

        var online = fault.Facts.Nodes.Count(node => node.Online);
        return new(
            Causes.NoQuorum,
            "The cluster has no quorum, so guests cannot be started, migrated or changed.",
            "Bring enough nodes or the cluster network back to restore quorum (pvecm status).",
            [RuleMatch.State($"{online} of {fault.Facts.Nodes.Count} nodes are online.")]
        );
    }
}
