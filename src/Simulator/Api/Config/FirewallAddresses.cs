using System.Globalization;
using System.Net;
using System.Text.RegularExpressions;
using Jarvis.Simulator.Engine;

namespace Jarvis.Simulator.Api;

/// <summary>Addresses in a firewall: IP addresses, networks, and references to aliases and IP sets.</summary>
internal static partial class FirewallAddresses
{
    public static bool IsAlias(string text) => Alias().IsMatch(text);

    public static bool IsIpOrNetwork(string text)
    {
        var parts = text.Split('/', 2);
        var isIpv6 = text.Contains(':', StringComparison.Ordinal);
        return IPAddress.TryParse(parts[0], out _)
            && (isIpv6 || parts[0].Count('.') == 3)
            && (parts.Length == 1 || (byte.TryParse(parts[1], out var length) && length <= (isIpv6 ? 128 : 32)));
    }

    public static string TrimHostPrefix(string cidr) => HostPrefix().Replace(cidr, "");

    /// <summary>Clears the host bits of a valid address with a prefix length.</summary>
    public static string ToNetwork(string cidr)
    {
        if (cidr.Split('/') is not [var address, var prefix])
        {
            return cidr;
        }

        var length = int.Parse(prefix, CultureInfo.InvariantCulture);
        var bytes = IPAddress.Parse(address).GetAddressBytes();
        var network = bytes.Select((value, i) => (byte)(value & (0xFF00 >> Math.Clamp(length - (i * 8), 0, 8))));
        return TrimHostPrefix($"{new IPAddress([.. network])}/{length}");
    }

    public static ConfigSection? FindAlias(ApiCall call, string reference) =>
        Find(call, reference, firewall => firewall.Aliases);

    /// <summary>Returns 4 or 6, or null for an IP set and for an unknown alias.</summary>
    public static string? GetIpVersion(ApiCall call, string? address) =>
        address switch
        {
            null or ['+', ..] => null,
            _ when IsAlias(address) => FindAlias(call, address)?["ipversion"],
            _ => address.Contains(':', StringComparison.Ordinal) ? "6" : "4",
        };

    /// <summary>Returns Proxmox's error for the source or destination of a rule, or null.</summary>
    public static string? FindError(ApiCall call, string address)
    {
        if (address.StartsWith('+'))
        {
            var ipSet = Find(call, address[1..], firewall => firewall.IpSets);
            return ipSet is null ? $"no such ipset '{address[1..].Split('/')[^1]}'" : null;
        }

        if (IsAlias(address))
        {
            return FindAlias(call, address) is null ? $"no such alias '{address}'" : null;
        }

        var isValid = address.Split(',', '-').All(part => IsIpOrNetwork(part) && !HasHostBits(part));
        return isValid ? null : $"invalid format - invalid IP address: {address}";
    }

    private static bool HasHostBits(string cidr) =>
        !IPAddress.Parse(cidr.Split('/')[0]).Equals(IPAddress.Parse(ToNetwork(cidr).Split('/')[0]));

    private static ConfigSection? Find(ApiCall call, string reference, Func<VirtualFirewall, ConfigList> getList)
    {
        var name = reference.Split('/')[^1];
        var own = reference.StartsWith("dc/", StringComparison.Ordinal)
            ? null
            : getList(call.GetFirewall()).Find("name", name, ignoreCase: true);
        return own ?? getList(call.Cluster.GetFirewall("")).Find("name", name, ignoreCase: true);
    }

    [GeneratedRegex(@"\A(dc/|guest/)?[A-Za-z][A-Za-z0-9_-]+\z")]
    private static partial Regex Alias();

    [GeneratedRegex(@"(?<=\A[0-9.]+)/32\z|/128\z")]
    private static partial Regex HostPrefix();
}
