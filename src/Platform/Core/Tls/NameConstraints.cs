using System.Formats.Asn1;
using System.Globalization;
using System.Net;
using System.Security.Cryptography.X509Certificates;

namespace Jarvis.Platform.Core;

/// <summary>The names and addresses that a CA may certify (RFC 5280, section 4.2.1.10). .NET has no class for them.</summary>
internal sealed class NameConstraints
{
    private const string ExtensionOid = "2.5.29.30";
    private const string ProductName = "jarvis";
    private static readonly Asn1Tag PermittedTag = new(TagClass.ContextSpecific, 0, isConstructed: true);
    private static readonly Asn1Tag ExcludedTag = new(TagClass.ContextSpecific, 1, isConstructed: true);
    private static readonly Asn1Tag DnsNameTag = new(TagClass.ContextSpecific, 2);
    private static readonly Asn1Tag AddressTag = new(TagClass.ContextSpecific, 7);

    /// <summary>Includes the link-local range and the shared range that VPNs such as Tailscale use.</summary>
    private static readonly IPNetwork[] LocalNetworks =
    [
        .. ExternalAddress.PrivateNetworks,
        IPNetwork.Parse("100.64.0.0/10"),
        IPNetwork.Parse("169.254.0.0/16"),
    ];

    private readonly List<string> _hosts = [];
    private readonly List<IPNetwork> _networks = [];

    private NameConstraints() { }

    /// <summary>Permits the names, the private address ranges, and the private names that users tend to add later.</summary>
    public static NameConstraints Create(IEnumerable<string> names)
    {
        var constraints = new NameConstraints();
        constraints._networks.AddRange(LocalNetworks);
        constraints._hosts.AddRange([ProductName, .. ExternalAddress.PrivateDomains.Select(d => ProductName + d)]);
        foreach (var name in names.Where(name => !constraints.Permits(name)))
        {
            if (IPAddress.TryParse(name, out var address))
            {
                constraints._networks.Add(new(address, address.GetAddressBytes().Length * 8));
            }
            else
            {
                constraints._hosts.Add(ToAscii(name));
            }
        }

        return constraints;
    }

    /// <summary>Returns null if the CA is not constrained.</summary>
    public static NameConstraints? Read(X509Certificate2 authority)
    {
        if (authority.Extensions[ExtensionOid] is not { } extension)
        {
            return null;
        }

        var constraints = new NameConstraints();
        var subtrees = new AsnReader(extension.RawData, AsnEncodingRules.DER).ReadSequence().ReadSequence(PermittedTag);
        while (subtrees.HasData)
        {
            var subtree = subtrees.ReadSequence();
            if (subtree.PeekTag() == DnsNameTag)
            {
                constraints._hosts.Add(subtree.ReadCharacterString(UniversalTagNumber.IA5String, DnsNameTag));
            }
            else
            {
                var bytes = subtree.ReadOctetString(AddressTag);
                var half = bytes.Length / 2;
                constraints._networks.Add(new(new(bytes[..half]), bytes[half..].Sum(mask => byte.PopCount(mask))));
            }
        }

        return constraints;
    }

    /// <summary>Whether a certificate for this host name or address is valid.</summary>
    public bool Permits(string name)
    {
        if (IPAddress.TryParse(name, out var address))
        {
            return _networks.Exists(network => network.Contains(address));
        }

        var host = ToAscii(name);
        return _hosts.Contains(host)
            || _hosts.Exists(domain => HasDot(domain) && host.EndsWith($".{domain}", StringComparison.Ordinal));
    }

    public X509Extension ToExtension()
    {
        var writer = new AsnWriter(AsnEncodingRules.DER);
        using (writer.PushSequence())
        {
            using (writer.PushSequence(PermittedTag))
            {
                _hosts.ForEach(host => WriteHost(writer, host));
                _networks.ForEach(network => WriteNetwork(writer, network));
            }

            // A permitted name includes its subdomains, and a machine's short name, such as "cloud", can be a
            // top-level domain.
            var excluded = _hosts
                .Where(host => !HasDot(host))
                .Select(host => $".{host}")
                .Where(domain => !_hosts.Exists(host => host.EndsWith(domain, StringComparison.Ordinal)))
                .ToList();
            if (excluded.Count > 0)
            {
                using (writer.PushSequence(ExcludedTag))
                {
                    excluded.ForEach(domain => WriteHost(writer, domain));
                }
            }
        }

        return new(ExtensionOid, writer.Encode(), critical: true);
    }

    private static bool HasDot(string host) => host.Contains('.', StringComparison.Ordinal);

    private static string ToAscii(string host) => new IdnMapping().GetAscii(host).ToLowerInvariant();

    private static void WriteHost(AsnWriter writer, string host)
    {
        using (writer.PushSequence())
        {
            writer.WriteCharacterString(UniversalTagNumber.IA5String, host, DnsNameTag);
        }
    }

    private static void WriteNetwork(AsnWriter writer, IPNetwork network)
    {
        var address = network.BaseAddress.GetAddressBytes();
        var mask = address.Select(
            (_, i) => (byte)((0xFF00 >> Math.Clamp(network.PrefixLength - (8 * i), 0, 8)) & 0xFF)
        );
        using (writer.PushSequence())
        {
            writer.WriteOctetString([.. address, .. mask], AddressTag);
        }
    }
}
