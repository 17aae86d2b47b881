using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Operations.Networks;

/// <summary>A guest's interface on one of the node's bridges.</summary>
/// <param name="Guest">The guest's display name.</param>
/// <param name="IsVm">Whether the guest is a VM.</param>
/// <param name="Options">The interface's settings.</param>
internal sealed record GuestPort(string Guest, bool IsVm, PropertyString Options);

/// <summary>Finds what the configuration shows that guests and the node lose by a network change. No restart helps there.</summary>
internal static class NetworkLosses
{
    private const int MaxNames = 12;

    /// <summary>Returns the losses on a bridge that stays, each with the guests that it hits.</summary>
    public static List<(PlanWarning Warning, List<string> Guests)> ListForGuests(
        NetworkChange change,
        string bridge,
        IEnumerable<GuestPort> ports
    ) =>
        [
            .. from port in ports
            from loss in ListLosses(change, change.Before[bridge]!, change.After[bridge]!, port)
            group port.Guest by loss into hit
            let guests = hit.Distinct().ToList()
            select (PlanWarning.Downtime($"{NameList.Format(guests, MaxNames)} {hit.Key}"), guests),
        ];

    /// <summary>Returns a warning for each VLAN interface of the node that its bridge will not carry.</summary>
    public static IEnumerable<PlanWarning> ListForNode(NetworkChange change)
    {
        foreach (var item in change.After.Interfaces)
        {
            var old = change.Before[item.Name];
            if (FindDroppedVlan(change.After, item) is { } vlan && FindDroppedVlan(change.Before, old) != vlan)
            {
                var addresses = item.Cidrs.Any() ? $" ({PlanText.FormatList(item.Cidrs)})" : "";
                yield return PlanWarning.Downtime(
                    $"{change.Node} will {(old is null ? "not reach" : "lose")} {VlanList.Describe([vlan])} on "
                        + $"{item.Name}{addresses}, because the VLAN IDs of {item["vlan-raw-device"]} do not include it."
                );
            }
        }
    }

    private static IEnumerable<string> ListLosses(
        NetworkChange change,
        NodeInterface before,
        NodeInterface after,
        GuestPort port
    )
    {
        var name = after.Name;
        var tags = VlanList.Parse(port.Options["tag"]);
        var trunks = VlanList.Parse(port.Options["trunks"]);
        var isPlain = after is { Type: "bridge", IsVlanAware: false };
        if (before.Ports.Length > 0 && after.Ports.Length == 0)
        {
            yield return $"will reach nothing outside {change.Node} on {name}, because the bridge will have no port.";
        }

        if (isPlain && before.IsVlanAware && trunks.Count > 0)
        {
            yield return $"will lose the trunk with {VlanList.Describe(trunks)}, because {name} will not be VLAN aware.";
        }

        // For a tag on a plain bridge, Proxmox creates a VLAN on the bridge's port.
        if (isPlain && after.Ports.Length == 0 && tags.Count > 0 && (before.IsVlanAware || before.Ports.Length > 0))
        {
            yield return $"will not start again, because a VLAN tag needs a port or VLAN awareness on {name}.";
        }

        var dropped = ListCarried(before).Except(ListCarried(after)).ToList();
        if (after.Ports.Length > 0 && dropped.Count > 0)
        {
            if (tags.Union(trunks).Intersect(dropped).ToList() is [_, ..] lost)
            {
                yield return $"will lose {VlanList.Describe(lost)}, because {name} will carry only "
                    + $"{VlanList.Describe(ListCarried(after))}. The new VLAN IDs replace the whole list.";
            }
            else if (port.IsVm && tags.Count + trunks.Count == 0)
            {
                yield return $"can use VLANs from inside, and will lose {VlanList.Describe(dropped)} on {name}.";
            }
        }

        // A VM's other models ignore the MTU. The value 1 selects that of the bridge.
        var usesMtu = !port.IsVm || port.Options["virtio"] is not null || port.Options["model"] is "virtio";
        int? own = usesMtu && GuestNeeds.ParseNumber(port.Options["mtu"]) is > 1 and var set ? set : null;
        var (oldMtu, newMtu) = (change.Before.GetMtu(before), change.After.GetMtu(after));
        if (newMtu < oldMtu && own > newMtu)
        {
            yield return $"will lose large packets and not start again, because the MTU {own} is above the {newMtu} "
                + $"of {name}. Lower the guest's MTU first.";
        }
        else if (newMtu < oldMtu && own is null)
        {
            yield return $"will lose packets above {newMtu} bytes on {name} while the MTU inside is larger.";
        }
    }

    /// <summary>Returns the tagged VLANs that pass a bridge's ports. The list does not limit traffic between its guests.</summary>
    private static SortedSet<int> ListCarried(NodeInterface bridge) =>
        bridge.Ports.Length == 0 ? [] : VlanList.Parse(bridge["bridge_vids"] ?? NodeInterface.AllVlans);

    private static int? FindDroppedVlan(NetworkConfig config, NodeInterface? item) =>
        item?["vlan-raw-device"] is { } device
        && config[device] is { IsVlanAware: true, Ports.Length: > 0 } bridge
        && GuestNeeds.ParseNumber(item["vlan-id"]) is { } vlan and not VlanList.Native
        && !ListCarried(bridge).Contains(vlan)
            ? vlan
            : null;
}
