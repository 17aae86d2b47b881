using System.Globalization;
using System.Net;
using System.Net.Sockets;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Integrations.Clusters;

/// <summary>An address of an interface inside a guest.</summary>
internal sealed record GuestAddressRow(IPAddress Address, int? Prefix, string Interface);

/// <summary>Extracts IP addresses from the interfaces that a VM's guest agent or a container's node reports.</summary>
internal static class GuestAddressParser
{
    /// <summary>Bridges and tunnels inside a guest, whose addresses are usually not reachable from the LAN.</summary>
    private static readonly string[] InternalInterfacePrefixes =
    [
        "br-",
        "cali",
        "cilium",
        "cni",
        "docker",
        "flannel",
        "hassio",
        "kube",
        "lxcbr",
        "podman",
        "tailscale",
        "tun",
        "veth",
        "virbr",
        "wg",
    ];

    public static IEnumerable<GuestAddressRow> Parse(IReadOnlyList<GuestInterface> interfaces) =>
        from i in interfaces
        from a in i.IpAddresses is { Count: > 0 } listed
            ? listed.Select(l => (Text: l.Address, l.Prefix))
            : new[] { i.Inet, i.Inet6 }.Select(Split)
        where a.Text is not null && IPAddress.TryParse(a.Text, out _)
        select new GuestAddressRow(IPAddress.Parse(a.Text), a.Prefix, i.Name);

    /// <summary>Omits loopback and link-local addresses, and puts the most likely LAN address first.</summary>
    public static IEnumerable<GuestAddressRow> ParseReachable(IReadOnlyList<GuestInterface> interfaces) =>
        Parse(interfaces)
            .Where(row => !IPAddress.IsLoopback(row.Address) && !IsLinkLocal(row.Address))
            .OrderBy(IsInternal)
            .ThenBy(row => row.Address.AddressFamily is AddressFamily.InterNetworkV6)
            .DistinctBy(row => row.Address);

    public static bool IsInternal(GuestAddressRow row) => IsInternal(row.Interface);

    public static bool IsInternal(string interfaceName) =>
        InternalInterfacePrefixes.Any(prefix => interfaceName.StartsWith(prefix, StringComparison.Ordinal));

    private static bool IsLinkLocal(IPAddress address) =>
        address.IsIPv6LinkLocal || address.GetAddressBytes() is [169, 254, _, _];

    private static (string? Text, int? Prefix) Split(string? withPrefix) =>
        withPrefix?.Split('/') is [var address, var prefix]
        && int.TryParse(prefix, NumberStyles.None, CultureInfo.InvariantCulture, out var length)
            ? (address, length)
            : (withPrefix, null);
}
