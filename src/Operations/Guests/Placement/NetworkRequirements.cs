using Jarvis.Operations.Planning;
using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;
using static Jarvis.Operations.Guests.UnmetRequirement;

namespace Jarvis.Operations.Guests;

/// <summary>The rules of <see cref="GuestRequirements"/> for network interfaces, which no migration in Proxmox checks.</summary>
internal static class NetworkRequirements
{
    private const int DefaultMtu = 1500;

    /// <summary>False also if the node's bridges are unknown, or the API token may not see this one.</summary>
    public static bool LacksBridge(NodeCapabilities node, string name) =>
        node.Bridges is not null
        && FindBridge(node, name) is null
        && node.CanSee($"/sdn/zones/localnetwork/{name}", "SDN.Audit", "SDN.Use");

    public static IEnumerable<UnmetRequirement> CheckBridges(
        GuestNeeds guest,
        NodeCapabilities node,
        NodeCapabilities? home
    )
    {
        foreach (var (key, options) in guest.Networks)
        {
            if (options["bridge"] is not { } name)
            {
                continue;
            }

            var bridge = FindBridge(node, name);
            if (bridge is not null)
            {
                if (bridge.Active is not true)
                {
                    var reason = $"the bridge {name} is not active on {node.Name}";
                    yield return FindBridge(home, name)?.Active is true
                        ? Missing(key, reason, "Apply the node's network configuration in Proxmox first.")
                        : Unknown(key, reason);
                }
            }
            else if (!LacksBridge(node, name))
            {
                yield return Unknown(key, $"the bridges of {node.Name} could not be read, and {key} needs {name}");
            }
            else if (FindBridge(home, name)?.Type == "vnet")
            {
                yield return Missing(key, $"{node.Name} has no SDN vnet {name}", "Add the node to the vnet's zone.");
            }
            else
            {
                yield return Missing(key, $"{node.Name} has no bridge {name}", "Create it in Proxmox first.");
            }
        }
    }

    public static IEnumerable<UnmetRequirement> CheckOptions(
        GuestNeeds guest,
        NodeCapabilities node,
        NodeCapabilities? home
    )
    {
        foreach (var (key, options) in guest.Networks)
        {
            if (FindBridge(node, options["bridge"]) is not { } bridge)
            {
                continue;
            }

            var name = $"{bridge.Iface} on {node.Name}";
            if (NeedsVlanAwareness(options, bridge) && (bridge.BridgeVlanAware ?? bridge.VnetVlanAware) is not true)
            {
                yield return Missing(key, $"{key} uses VLANs, and {name} is not VLAN aware");
            }

            // A VM's other models ignore the MTU. A bridge without its own takes that of its ports.
            var usesMtu = !guest.IsVm || options["virtio"] is not null || options["model"] == "virtio";
            var mtu = GuestNeeds.ParseNumber(options["mtu"]);
            if (usesMtu && mtu > (bridge.Mtu ?? DefaultMtu))
            {
                yield return bridge.Mtu is null
                    ? Unknown(key, $"{name} must have an MTU of at least {mtu}")
                    : Missing(key, $"{key} has the MTU {mtu}, and {name} has only {bridge.Mtu}");
            }
        }
    }

    /// <summary>For a tag on a plain Linux bridge, Proxmox creates a VLAN on the bridge's port. Open vSwitch needs no option.</summary>
    private static bool NeedsVlanAwareness(PropertyString options, NetworkInterface bridge)
    {
        var hasTag = options["tag"] is not null;
        var hasTrunks = options["trunks"] is not null;
        return bridge.Type switch
        {
            "vnet" => hasTag || hasTrunks,
            "bridge" => hasTrunks || (hasTag && bridge.BridgePorts is null or "" or "none"),
            _ => false,
        };
    }

    private static NetworkInterface? FindBridge(NodeCapabilities? node, string? name) =>
        node?.Bridges?.FirstOrDefault(bridge => bridge.Iface == name);
}
