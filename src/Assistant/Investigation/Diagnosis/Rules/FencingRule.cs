using Jarvis.Integrations.Clusters;

namespace Jarvis.Assistant.Investigation;

/// <summary>
/// Finds a node that the HA manager fenced. This explains a node whose own journal cannot be read, and a guest that has
/// since moved to another node.
/// </summary>
internal static class FencingRule
{
    public static RuleMatch? Match(FaultCase fault)
    {
        if (!fault.IsFencingPossible)
        {
            return null;
        }

        var fencing = fault
            .AllJournals.Where(entry => entry.Has(LogTag.NodeFenced))
            .OrderBy(entry => entry.At)
            .ToList();
        var node = fencing.Find(entry => IsRecovery(fault, entry))?.Tags.Node
            ?? fault.Node?.Name
            ?? fencing.FirstOrDefault()?.Tags.Node;
        var proof = fencing.FindAll(entry => entry.Tags.Node == node);
        if (node is null || proof.Count == 0)
        {
            return null;
        }

        var summary = $"{node} was fenced because it stopped responding to the cluster.";
        return new(Causes.NodeFenced, summary, GetNextStep(node), [.. RuleMatch.Quote(proof)])
        {
            Node = node,
            At = proof[0].At,
        };
    }

    /// <summary>Returns the fenced node from which HA has recovered the guest.</summary>
    public static string? FindFormerNode(FaultCase fault) =>
        fault.AllJournals.LastOrDefault(entry => IsRecovery(fault, entry))?.Tags.Node;

    public static string GetNextStep(string node) =>
        $"Check the power and the corosync links of {node} (corosync-cfgtool -s), and read the end of its "
        + "previous boot (journalctl -b -1 -e). A second corosync link protects against one failed network.";

    private static bool IsRecovery(FaultCase fault, JournalEntry entry) =>
        fault.Guest is { } guest && entry.Has(LogTag.NodeFenced) && entry.Tags.Vmid == guest.Vmid;
}
