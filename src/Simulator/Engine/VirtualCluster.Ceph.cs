using Jarvis.Simulator.Engine.Nodes;
using Jarvis.Simulator.Faults;

namespace Jarvis.Simulator.Engine;

internal sealed partial class VirtualCluster
{
    /// <summary>The OSD flags that are set, such as noout.</summary>
    public SortedSet<string> CephFlags { get; } = new(StringComparer.Ordinal);

    /// <summary>Whether this node's OSD lacks data: the node is down, or has not finished recovering since it booted.</summary>
    public bool IsCephDegradedOn(VirtualNode node)
    {
        var seconds = Faults.OfKind("ceph").FirstOrDefault() is { } fault
            ? FaultKind.GetNumber(fault, "seconds", 40)
            : 40;
        return !node.IsResponding || Now - node.BootedAt < TimeSpan.FromSeconds(seconds);
    }
}
