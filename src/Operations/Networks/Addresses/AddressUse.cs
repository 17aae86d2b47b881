using System.Net;
using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Planning;
using Jarvis.Proxmox.Wire;
using PhysicalAddress = System.Net.NetworkInformation.PhysicalAddress;

namespace Jarvis.Operations.Networks;

/// <summary>An IP or MAC address on an interface of a guest or node.</summary>
/// <param name="Address">In its canonical spelling.</param>
/// <param name="Device">The guest's setting, such as <c>net0</c>, or the node's interface.</param>
/// <param name="Link">The guest's bridge, or the node's interface. Null if it is unknown.</param>
/// <param name="Tag">The guest's VLAN tag.</param>
internal sealed record AddressUse(string Address, string Device, string? Link, int? Tag)
{
    public bool IsMac { get; init; }

    public bool IsConnected { get; init; } = true;

    /// <summary>False if the machine may not use the address, such as a VM that ignores its cloud-init settings.</summary>
    public bool IsCertain { get; init; } = true;

    /// <summary>Returns the static addresses and the MAC address.</summary>
    public static IEnumerable<AddressUse> FromConfig(GuestNic network) =>
        [
            .. network.Addresses.Select(address => Create(address.ToString(), network)),
            .. network.Mac is { } mac ? [Create(mac, network) with { IsMac = true }] : (AddressUse[])[],
        ];

    /// <summary>Returns the addresses that a running guest reports, without those of its internal bridges and tunnels.</summary>
    public static IEnumerable<AddressUse> FromReport(
        IReadOnlyList<GuestInterface> interfaces,
        IReadOnlyList<GuestNic> networks
    ) =>
        from item in interfaces
        let mac = PhysicalAddress.TryParse(item.HardwareAddress ?? item.Hwaddr, out var parsed) ? parsed : null
        let own = networks.FirstOrDefault(n => n.Mac is not null && PhysicalAddress.Parse(n.Mac).Equals(mac))
        where own is not null || !GuestAddressParser.IsInternal(item.Name)
        // A bridge or macvlan inside the guest has its own MAC address.
        let network = own ?? networks.FirstOrDefault(n => n.IsConnected)
        where network is not null
        let innerTag = GuestNeeds.ParseNumber(NodeInterface.ParseVlanName(item.Name).Tag)
        from row in GuestAddressParser.ParseReachable([item])
        select Create(row.Address.ToString(), network) with
        {
            Tag = network.Vlan ?? innerTag,
            IsCertain = own is not null,
        };

    public static IEnumerable<AddressUse> FromNode(IEnumerable<NetworkInterface> interfaces) =>
        from item in interfaces
        from cidr in new[] { item.Cidr ?? item.Address, item.Cidr6 ?? item.Address6 }
        let address = IPAddress.TryParse(cidr?.Split('/')[0], out var parsed) ? parsed : null
        where address is not null
        select new AddressUse(address.ToString(), item.Iface, item.Iface, null);

    public NetworkSegment GetSegment(string cluster, string node, IReadOnlyList<NetworkInterface> interfaces) =>
        Link is null
            ? new(cluster, node, null, VlanList.Native, IsIsolated: false)
            : NetworkSegment.Resolve(cluster, node, interfaces, Link, Tag);

    private static AddressUse Create(string address, GuestNic network) =>
        new(address, network.Key, network.Bridge, network.Vlan)
        {
            // Without a bridge, a VM is behind QEMU's own NAT.
            IsConnected = network is { IsConnected: true, Bridge.Length: > 0 },
        };
}
