using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Text;

namespace Jarvis.Safety;

/// <summary>Thrown during binding or planning when the URL policy does not allow a URL.</summary>
public sealed class UrlRefusedException(string message) : Exception(message);

/// <summary>
/// Decides which hosts can be contacted: those on the public internet, and those on the administrator's allowlist.
/// </summary>
/// <param name="listed">Allowed non-public hosts with their ports, such as <c>nas.lan:5000</c>.</param>
public sealed class UrlPolicy(IEnumerable<string> listed)
{
    private const int MaxLength = 2048;

    /// <summary>The IANA special-purpose address ranges, including private networks.</summary>
    private static readonly IPNetwork[] ReservedNetworks =
    [
        .. new[]
        {
            "0.0.0.0/8",
            "10.0.0.0/8",
            "100.64.0.0/10",
            "127.0.0.0/8",
            "169.254.0.0/16",
            "172.16.0.0/12",
            "192.0.0.0/24",
            "192.0.2.0/24",
            "192.88.99.0/24",
            "192.168.0.0/16",
            "198.18.0.0/15",
            "198.51.100.0/24",
            "203.0.113.0/24",
            "224.0.0.0/3",
            "2001::/23",
            "2001:db8::/32",
            "2002::/16",
            "3fff::/20",
            // Looks public, but is Azure's host and metadata service.
            "168.63.129.16/32",
        }.Select(IPNetwork.Parse),
    ];

    /// <summary>All other IPv6 addresses are loopback, link-local, site-local or embedded IPv4.</summary>
    private static readonly IPNetwork GlobalUnicast = IPNetwork.Parse("2000::/3");

    private readonly HashSet<string> _allowedHosts = new(listed, StringComparer.OrdinalIgnoreCase);

    /// <summary>Parses a URL and rejects any that parsers could interpret differently.</summary>
    /// <exception cref="UrlRefusedException">The URL is not a web URL, or is ambiguous.</exception>
    public static Uri Read(string text)
    {
        if (text.Length > MaxLength)
        {
            throw CreateRefusal(
                text,
                $"it is longer than {MaxLength.ToString(CultureInfo.InvariantCulture)} characters"
            );
        }

        if (text.Any(c => char.IsControl(c) || char.IsWhiteSpace(c) || c == '\\'))
        {
            throw CreateRefusal(text, "a URL must not contain spaces or backslashes");
        }

        if (
            !Uri.TryCreate(text, UriKind.Absolute, out var url)
            || url.Scheme is not ("http" or "https")
            || url.IdnHost.Length == 0
        )
        {
            throw CreateRefusal(text, "it must be an absolute URL that starts with https:// or http://");
        }

        var authorityStart = text.IndexOf("//", StringComparison.Ordinal) + 2;
        var authorityLength = text.AsSpan(authorityStart).IndexOfAny('/', '?', '#');
        if (
            (authorityLength < 0 ? text.AsSpan(authorityStart) : text.AsSpan(authorityStart, authorityLength)).Contains(
                '@'
            )
        )
        {
            throw CreateRefusal(text, "a URL must not contain a username or password");
        }

        // Some Unicode characters normalize to digits, so another parser could arrive at a different host.
        if (!Ascii.IsValid(url.Host))
        {
            throw CreateRefusal(
                text,
                "the host name must consist of the letters a to z, digits and dashes; "
                    + "use the xn-- form for international names"
            );
        }

        var host = NormalizeHost(url.IdnHost);
        return
            host is "localhost"
            || host.EndsWith(".localhost", StringComparison.Ordinal)
            || IsNumber(host.Split('.')[^1]) && !IPAddress.TryParse(host, out _)
            ? throw CreateRefusal(text, "the host is not a valid public host")
            : url;
    }

    /// <summary>Checks a URL without resolving its host.</summary>
    /// <returns>Whether the host is on the allowlist, and may therefore have any address.</returns>
    /// <exception cref="UrlRefusedException">The URL is not allowed.</exception>
    public bool Judge(Uri url)
    {
        var host = NormalizeHost(url.IdnHost);
        if (IsAllowlisted(host, url.Port))
        {
            return true;
        }

        if (!url.IsDefaultPort)
        {
            throw CreateRefusal(
                url.AbsoluteUri,
                "ports other than 80 and 443 must be allowed by an administrator (Egress:Internal)"
            );
        }

        if (IPAddress.TryParse(host, out var address))
        {
            Judge(host, url.Port, [address]);
        }

        return false;
    }

    /// <summary>Checks all resolved addresses of a host, because the connection may use any of them.</summary>
    /// <exception cref="UrlRefusedException">
    /// An address is not public, and the host is not on the allowlist.
    /// </exception>
    public void Judge(string host, int port, IReadOnlyCollection<IPAddress> addresses)
    {
        if (addresses.Count == 0)
        {
            throw CreateRefusal(host, "it has no IP address");
        }

        if (!IsAllowlisted(host, port) && addresses.FirstOrDefault(a => !IsPublic(a)) is { } privateAddress)
        {
            throw CreateRefusal(
                host,
                $"{(host == privateAddress.ToString() ? "this" : $"it resolves to {privateAddress}, which")} is not a public "
                    + $"address, and an administrator has not allowed it (Egress:Internal)"
            );
        }
    }

    // IPNetwork.Contains treats an IPv4-mapped IPv6 address as IPv4, so mapped addresses are excluded explicitly.
    public static bool IsPublic(IPAddress address) =>
        (
            address.AddressFamily is AddressFamily.InterNetwork
            || !address.IsIPv4MappedToIPv6 && GlobalUnicast.Contains(address)
        ) && !ReservedNetworks.Any(network => network.Contains(address));

    private bool IsAllowlisted(string host, int port) =>
        _allowedHosts.Contains(
            string.Create(
                CultureInfo.InvariantCulture,
                $"{(host.Contains(':', StringComparison.Ordinal) ? $"[{NormalizeHost(host)}]" : NormalizeHost(host))}:{port}"
            )
        );

    // Removes the IPv6 zone ID, which names a local interface.
    private static string NormalizeHost(string host) => host.TrimEnd('.').Split('%')[0].ToLowerInvariant();

    private static bool IsNumber(string label) =>
        label.Length > 0
        && (
            label.All(char.IsAsciiDigit)
            || label.StartsWith("0x", StringComparison.Ordinal) && label[2..].All(char.IsAsciiHexDigit)
        );

    private static UrlRefusedException CreateRefusal(string address, string reason) =>
        new($"Cannot access {PlainText.Shown(address, 200)}: {reason}.");
}
