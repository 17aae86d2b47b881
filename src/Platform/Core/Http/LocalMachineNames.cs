using System.Net;
using System.Net.NetworkInformation;
using System.Net.Sockets;

namespace Jarvis.Platform.Core;

/// <summary>The host names and IP addresses of this machine.</summary>
internal static class LocalMachineNames
{
    /// <summary>Returns the short host name, the fully qualified name and the <c>.local</c> name.</summary>
    public static IReadOnlyList<string> GetHostNames()
    {
        var properties = IPGlobalProperties.GetIPGlobalProperties();
        var name = (properties.HostName.Length > 0 ? properties.HostName : Environment.MachineName).ToLowerInvariant();
        var shortName = name.Split('.')[0];
        string[] names =
        [
            name,
            shortName,
            $"{shortName}.local",
            properties.DomainName is { Length: > 0 } and not "(none)"
                ? $"{shortName}.{properties.DomainName.ToLowerInvariant()}"
                : name,
        ];
        return [.. names.Where(n => Uri.CheckHostName(n) == UriHostNameType.Dns).Distinct()];
    }

    /// <summary>
    /// Returns the IP addresses of all active interfaces, except loopback and IPv6 link-local addresses.
    /// </summary>
    public static IReadOnlyList<string> GetAddresses() =>
        [.. ListAddresses().Select(entry => entry.Address.ToString()).Order()];

    /// <summary>
    /// Returns the address that other machines most likely reach: IPv4 before IPv6, and an interface with a gateway
    /// before a container bridge. Null if the machine has no address.
    /// </summary>
    public static IPAddress? GetPrimaryAddress() =>
        ListAddresses()
            .OrderBy(entry => entry.Address.AddressFamily != AddressFamily.InterNetwork)
            .ThenBy(entry => entry.Interface.GatewayAddresses.Count == 0)
            .Select(entry => entry.Address)
            .FirstOrDefault();

    private static IEnumerable<(IPAddress Address, IPInterfaceProperties Interface)> ListAddresses() =>
        from network in NetworkInterface.GetAllNetworkInterfaces()
        where network.OperationalStatus is OperationalStatus.Up or OperationalStatus.Unknown
        let properties = network.GetIPProperties()
        from unicast in properties.UnicastAddresses
        let address = unicast.Address
        where address.AddressFamily is AddressFamily.InterNetwork or AddressFamily.InterNetworkV6
        where !address.IsIPv6LinkLocal && !IPAddress.IsLoopback(address)
        select (address, properties);
}
