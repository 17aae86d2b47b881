using System.Net;

namespace Jarvis.Monitoring.Problems;

/// <summary>Decides which addresses a check may contact. Private and loopback addresses are allowed, because guests use them.</summary>
internal static class AddressGuard
{
    public const string Refusal =
        "Service checks cannot use link-local, cloud metadata, multicast, broadcast or unspecified addresses.";

    private static readonly IPNetwork[] Refused =
    [
        .. new[]
        {
            "0.0.0.0/8",
            "100.100.100.200/32",
            "169.254.0.0/16",
            "224.0.0.0/3",
            "::/128",
            "fd00:ec2::254/128",
            "fe80::/10",
            "ff00::/8",
        }.Select(IPNetwork.Parse),
    ];

    public static bool IsAllowed(IPAddress address)
    {
        var plain = address.IsIPv4MappedToIPv6 ? address.MapToIPv4() : address;
        return !Array.Exists(Refused, network => network.Contains(plain));
    }

    /// <exception cref="ProbeUnavailableException">No address is allowed.</exception>
    public static IPAddress[] Filter(IPAddress[] addresses) =>
        Array.FindAll(addresses, IsAllowed) is [_, ..] allowed ? allowed : throw new ProbeUnavailableException(Refusal);

    /// <summary>Resolves a host once. Probes connect only to the returned addresses.</summary>
    public static async Task<IPAddress[]> ResolveAsync(string host, CancellationToken cancellationToken) =>
        Filter(
            IPAddress.TryParse(host, out var address)
                ? [address]
                : await Dns.GetHostAddressesAsync(host, cancellationToken).WaitAsync(cancellationToken)
        );
}
