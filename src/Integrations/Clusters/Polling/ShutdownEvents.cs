using Jarvis.Platform.Events;

namespace Jarvis.Integrations.Clusters;

/// <summary>Records the effects of a shutdown by Jarvis as information instead of as faults.</summary>
internal static class ShutdownEvents
{
    /// <summary>Returns any event that the shutdown does not explain unchanged.</summary>
    public static NewEvent Explain(NewEvent change, OpenShutdown shutdown, string clusterName)
    {
        var isNodeExpectedOff = change.Node is { } node && shutdown.Nodes.Contains(node);
        var summary = change.Type switch
        {
            "cluster.blind" when shutdown.ExplainsSilence => $"{clusterName} is off after its shutdown.",
            "quorum.lost" when shutdown.ExplainsQuorumLoss && shutdown.WokenNodes.Count == 0 =>
                $"{clusterName} has no quorum, because its nodes were shut down.",
            "node.offline" when isNodeExpectedOff && !shutdown.WokenNodes.Contains(change.Node) =>
                $"Node {change.Node} is off after its shutdown.",
            "node.unknown" or "storage.unavailable" or "storage.unknown" or "guest.unknown" when isNodeExpectedOff =>
                change.Summary,
            // Jarvis and the node's "Start at boot" can start the same guest at the same moment.
            "task.failed" when isNodeExpectedOff && TaskEventData.Read(change) is { WasAlreadyRunning: true } =>
                change.Summary,
            _ => null,
        };
        return summary is null ? change : change with { Severity = Severity.Info, Summary = summary };
    }
}
