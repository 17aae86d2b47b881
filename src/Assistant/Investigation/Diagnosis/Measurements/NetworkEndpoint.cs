using System.Buffers.Binary;
using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Text.RegularExpressions;
using Jarvis.Integrations.Clusters;
using Jarvis.Proxmox;

namespace Jarvis.Assistant.Investigation;

/// <summary>A guest's network device, or a node's interface that has an address. Only IPv4 is compared.</summary>
/// <param name="Owner">The name of the guest or node.</param>
/// <param name="Node">The node that it is on.</param>
/// <param name="Bridge">The bridge, or the node's interface.</param>
/// <param name="Vlan">Null if it is untagged.</param>
internal sealed partial record NetworkEndpoint(string Owner, string Node, string Bridge, string? Vlan)
{
    private const int AddressBits = 32;

    public bool IsStopped { get; private init; }

    /// <summary>Null for a node.</summary>
    public PropertyString? Options { get; private init; }

    public string? Mac { get; private init; }

    public IPAddress? Address { get; private init; }

    /// <summary>Null if the address is not from the configuration.</summary>
    public int? Prefix { get; private init; }

    public IPAddress? Gateway { get; private init; }

    public bool IsConnected => Options?["link_down"] is not "1";

    public string Segment => Vlan is null ? Bridge : $"VLAN {Vlan} of {Bridge}";

    public static List<NetworkEndpoint> From(GuestFacts guest) =>
        [
            .. guest
                .Config.Where(setting => GuestDevice.GetKind(setting.Key) is "net")
                .OrderBy(setting => setting.Key, StringComparer.Ordinal)
                .Select((setting, index) => Create(guest, setting.Key, setting.Value, isFirst: index == 0)),
        ];

    public static List<NetworkEndpoint> From(NodeFacts node) =>
        [
            .. from item in node.Interfaces.Reverse().DistinctBy(item => item.Iface)
            let cidr = ParseCidr(item.Cidr)
            where cidr.Address is not null
            orderby item.Gateway is null
            let parts = item.Iface.Split('.')
            let vlan = parts.ElementAtOrDefault(1) ?? item.VlanId?.ToString(CultureInfo.InvariantCulture)
            select new NetworkEndpoint(node.Name, node.Name, item.VlanRawDevice ?? parts[0], vlan)
            {
                Address = cidr.Address,
                Prefix = cidr.Prefix,
                Gateway = ParseAddress(item.Gateway),
            },
        ];

    public static IPAddress? ParseAddress(string? text) =>
        IPAddress.TryParse(text, out var address) && address.AddressFamily is AddressFamily.InterNetwork
            ? address
            : null;

    /// <summary>Whether the address is in this endpoint's subnet.</summary>
    public bool Contains(IPAddress? other) =>
        (Address, Prefix, other) is ({ } own, { } prefix, not null)
        && (ulong)(ToNumber(own) ^ ToNumber(other!)) >> (AddressBits - prefix) == 0;

    private static NetworkEndpoint Create(GuestFacts guest, string key, string value, bool isFirst)
    {
        var options = PropertyString.Parse(value, "model");
        var ip = PropertyString.Parse(guest.Config.GetValueOrDefault($"ipconfig{key["net".Length..]}", value), "");
        var (address, prefix) = ParseCidr(ip["ip"]);
        var reported = (guest.Addresses ?? []).Select(ParseAddress).OfType<IPAddress>().ToList();

        // A VM is free to ignore its cloud-init settings.
        var isConfigured =
            address is not null && (guest.Type is "ct" || reported.Count == 0 || reported.Contains(address));
        var current = isFirst ? reported.FirstOrDefault() : null;
        return new(guest.ToString(), guest.Node, options["bridge"] ?? "", options["tag"])
        {
            IsStopped = guest.Status is "stopped",
            Options = options,
            Mac = MacAddress().Match(value) is { Success: true } mac ? mac.Value.ToUpperInvariant() : null,
            Address = isConfigured ? address : current,
            Prefix = isConfigured ? prefix : null,
            Gateway = isConfigured ? ParseAddress(ip["gw"]) : null,
        };
    }

    private static (IPAddress? Address, int? Prefix) ParseCidr(string? text) =>
        text?.Split('/') is [var address, var length]
        && int.TryParse(length, NumberStyles.None, CultureInfo.InvariantCulture, out var prefix)
        && prefix <= AddressBits
            ? (ParseAddress(address), prefix)
            : (null, null);

    private static uint ToNumber(IPAddress address) => BinaryPrimitives.ReadUInt32BigEndian(address.GetAddressBytes());

    [GeneratedRegex(@"(?<==)[0-9A-Fa-f]{2}(?::[0-9A-Fa-f]{2}){5}(?=,|$)")]
    private static partial Regex MacAddress();
}
