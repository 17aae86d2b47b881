using Jarvis.Simulator.Faults;

namespace Jarvis.Simulator.Engine;

/// <summary>The OSD flags and the recovery state of Ceph.</summary>
internal sealed class CephState(VirtualCluster cluster)
{
    /// <summary>The OSD flags that are set, such as noout.</summary>
    public SortedSet<string> Flags { get; } = new(StringComparer.Ordinal);

    /// <summary>Whether this node's OSD lacks data: the node is down, or has not finished recovering since it booted.</summary>
    public bool IsDegradedOn(VirtualNode node)
    {
        var seconds = cluster.Faults.OfKind("ceph").FirstOrDefault() is { } fault
            ? FaultKind.GetNumber(fault, "seconds", 40)
            : 40;
        return !node.IsResponding || cluster.Now - node.BootedAt < TimeSpan.FromSeconds(seconds);
    }
}
