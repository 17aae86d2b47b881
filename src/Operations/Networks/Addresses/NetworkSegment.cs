using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Planning;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Operations.Networks;

internal enum SegmentMatch
{
    Separate,

    /// <summary>Only the cables and switches decide, as for two bridges that each have a port.</summary>
    Possible,
    Same,
}

/// <summary>The part of the network in which an address must be unique.</summary>
/// <param name="Cluster">The cluster's key.</param>
/// <param name="Node">The node on which the machine is attached.</param>
/// <param name="Link">The bridge, SDN vnet or network device. Null if it is unknown.</param>
/// <param name="Vlan">The VLAN on the cable.</param>
/// <param name="IsIsolated">Whether the link is a bridge without a port, which ends at its node.</param>
internal sealed record NetworkSegment(string Cluster, string Node, string? Link, int Vlan, bool IsIsolated)
{
    /// <param name="cluster">The cluster's key.</param>
    /// <param name="node">The node.</param>
    /// <param name="interfaces">The node's interfaces. They do not include SDN vnets.</param>
    /// <param name="name">A guest's bridge, or an interface of the node.</param>
    /// <param name="tag">A guest's VLAN tag.</param>
    public static NetworkSegment Resolve(
        string cluster,
        string node,
        IReadOnlyList<NetworkInterface> interfaces,
        string name,
        int? tag
    )
    {
        var (device, vlan) = SplitVlan(interfaces, name);
        var link = interfaces.FirstOrDefault(item => item.Iface == device);
        var ports = InterfaceSetting.Split(link?.BridgePorts).Where(port => port != "none").ToList();
        var portVlan = ports is [var only] ? SplitVlan(interfaces, only).Vlan : null;
        var isIsolated = link?.Type is "bridge" && ports.Count == 0;
        return new(cluster, node, device, tag ?? vlan ?? portVlan ?? VlanList.Native, isIsolated);
    }

    public SegmentMatch Compare(NetworkSegment other)
    {
        var isSameLink = Link is not null && (Cluster, Link) == (other.Cluster, other.Link);
        if (Vlan != other.Vlan && Link is not null && other.Link is not null)
        {
            return SegmentMatch.Separate;
        }

        if (IsIsolated || other.IsIsolated)
        {
            return isSameLink && Node == other.Node ? SegmentMatch.Same : SegmentMatch.Separate;
        }

        return isSameLink ? SegmentMatch.Same : SegmentMatch.Possible;
    }

    private static (string Device, int? Vlan) SplitVlan(IReadOnlyList<NetworkInterface> interfaces, string name)
    {
        var item = interfaces.FirstOrDefault(candidate => candidate.Iface == name);
        var (device, tag) = NodeInterface.ParseVlanName(name);
        return (device ?? item?.VlanRawDevice ?? name, GuestNeeds.ParseNumber(tag) ?? item?.VlanId);
    }
}
