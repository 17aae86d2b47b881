using Jarvis.Proxmox.Wire;

namespace Jarvis.Assistant.Investigation;

/// <summary>The physical ports that a guest uses or, without a guest, that a node uses.</summary>
internal sealed class BridgePorts
{
    /// <summary>A bridge can be on a VLAN of a bond. The limit also ends a circular configuration.</summary>
    private const int MaxDepth = 4;

    private readonly NodeFacts _node;

    public BridgePorts(NodeFacts node, GuestFacts? guest)
    {
        _node = node;
        var endpoints = guest is null ? NetworkEndpoint.From(node) : NetworkEndpoint.From(guest);
        var bridges = guest is null
            ? node.Interfaces.Where(item => item.Type is "bridge").Select(item => item.Iface)
            : [];
        InUse = [.. endpoints.Select(endpoint => endpoint.Bridge).Concat(bridges).SelectMany(ListPorts).Distinct()];
    }

    /// <summary>Empty if they are unknown.</summary>
    public IReadOnlyList<NetworkInterface> InUse { get; }

    public NetworkInterface? Find(string name) => _node.Interfaces.LastOrDefault(item => item.Iface == name);

    /// <summary>A port that is configured, but that the node does not list, is returned as inactive.</summary>
    public IEnumerable<NetworkInterface> ListPorts(string bridge) =>
        Find(bridge) is null ? [] : ListPortsBelow(bridge, MaxDepth);

    /// <summary>Whether a line is about a port of the node that is known not to be in use.</summary>
    public bool NamesOnlyOthers(string message) =>
        InUse.Count > 0
        && _node.Interfaces.Any(item =>
            item.Type is "eth"
            && message.Contains(item.Iface, StringComparison.Ordinal)
            && message.Split([' ', ':', '(', ')']).Contains(item.Iface)
            && !InUse.Any(port => port.Iface == item.Iface)
        );

    private IEnumerable<NetworkInterface> ListPortsBelow(string name, int depth)
    {
        var item = Find(name);
        var parent = name.Split('.') is [var first, _] ? first : null;
        var below = item?.BridgePorts ?? item?.Slaves ?? item?.VlanRawDevice ?? parent;
        if (below is null || depth == 0)
        {
            return item is null or { Type: "eth" or "unknown" } ? [item ?? new() { Iface = name }] : [];
        }

        return MeasurementKind
            .SplitWords(below)
            .Where(port => port is not "none")
            .SelectMany(port => ListPortsBelow(port, depth - 1));
    }
}
