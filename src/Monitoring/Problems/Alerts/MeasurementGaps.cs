using Jarvis.Integrations.Clusters;

namespace Jarvis.Monitoring.Problems;

/// <summary>Explains why the target of an alert cannot be measured. Such an alert stays open.</summary>
internal static class MeasurementGaps
{
    /// <summary>Returns the node that is needed to measure the alert's target, if it is offline or reports nothing.</summary>
    public static NodeView? FindSilentNode(IProblemSubject subject, ClusterSnapshot? snapshot)
    {
        var name = ResourceRef.Parse(subject.Target).Vmid is { } vmid ? snapshot?.Guest(vmid)?.Node : subject.Node;
        return snapshot?.Node(name ?? "") is { Status: not NodeStatus.Online, Missing: false } node ? node : null;
    }

    /// <summary>Returns a sentence, or null if the alert has a current measurement.</summary>
    public static string? Describe(IProblemSubject subject, ClusterSnapshot? snapshot)
    {
        if (!subject.IsOpen || subject.Kind is AlertKinds.ClusterUnreachable)
        {
            return null;
        }

        if (snapshot?.View.Header.UnreachableSince is not null)
        {
            return "The cluster is shut down or unreachable.";
        }

        var isNotChecked = subject is Alert { IsNotChecked: true };
        var isAboutOutage = ClusterStateTracker.Kinds.Contains(subject.Kind);
        if ((isNotChecked || !isAboutOutage) && FindSilentNode(subject, snapshot) is { } node)
        {
            return $"{node.Name} {(node.Status is NodeStatus.Offline ? "is offline" : "does not report its status")}.";
        }

        return snapshot?.Guest(ResourceRef.Parse(subject.Target).Vmid ?? 0) switch
        {
            _ when !isNotChecked => null,
            _ when isAboutOutage => "Jarvis is shutting its node down, or has just started it.",
            { Status: not GuestStatus.Running } guest => $"{guest.DisplayName} is not running.",
            _ => "There is no new measurement.",
        };
    }
}
