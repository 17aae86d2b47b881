using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Text;

namespace Jarvis.Safety;

/// <summary>Thrown by a plan, or when a call is bound: nothing is asked for at that address.</summary>
public sealed class UrlRefusedException(string message) : Exception(message);

/// <summary>Which hosts are asked for something: those of the public internet, and what an administrator has listed.</summary>
/// <param name="listed">Hosts elsewhere with their ports, as <c>nas.lan:5000</c>.</param>
public sealed class UrlPolicy(IEnumerable<string> listed)
{
    private const int Longest = 2048;

    /// <summary>What the registries of IANA keep for other ends, within the networks and between them.</summary>
    private static readonly IPNetwork[] NotPublic =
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
            // Looks public and leads to the machine's own keeper: the metadata of Azure.
            "168.63.129.16/32",
        }.Select(IPNetwork.Parse),
    ];

    /// <summary>All else of IPv6 is this machine, its link, its site, or IPv4 in another coat.</summary>
    private static readonly IPNetwork Global = IPNetwork.Parse("2000::/3");

    private readonly HashSet<string> _listed = new(listed, StringComparer.OrdinalIgnoreCase);

    /// <summary>Reads an address in the one way in which it can be read.</summary>
    /// <exception cref="UrlRefusedException">It is none of the web, or might be read in two ways.</exception>
    public static Uri Read(string text)
    {
        if (text.Length > Longest)
        {
            throw Refused(text, $"it has more than {Longest.ToString(CultureInfo.InvariantCulture)} characters");
        }

        if (text.Any(c => char.IsControl(c) || char.IsWhiteSpace(c) || c == '\\'))
        {
            throw Refused(text, "an address holds no blanks and no backslashes");
        }

        if (
            !Uri.TryCreate(text, UriKind.Absolute, out var url)
            || url.Scheme is not ("http" or "https")
            || url.IdnHost.Length == 0
        )
        {
            throw Refused(text, "it must be a whole address that begins with https:// or http://");
        }

        var begin = text.IndexOf("//", StringComparison.Ordinal) + 2;
        var end = text.AsSpan(begin).IndexOfAny('/', '?', '#');
        if ((end < 0 ? text.AsSpan(begin) : text.AsSpan(begin, end)).Contains('@'))
        {
            throw Refused(text, "names and passwords do not belong into an address");
        }

        // Other letters may mean digits: whoever reads them so comes to another host.
        if (!Ascii.IsValid(url.Host))
        {
            throw Refused(
                text,
                "its host must be written in the letters a to z, digits and dashes; that of an international name begins with xn--"
            );
        }

        var host = Plain(url.IdnHost);
        return
            host is "localhost"
            || host.EndsWith(".localhost", StringComparison.Ordinal)
            || IsNumber(host.Split('.')[^1]) && !IPAddress.TryParse(host, out _)
            ? throw Refused(text, "its host is none")
            : url;
    }

    /// <summary>Without looking its host up: whether it may be asked at all.</summary>
    /// <returns>Whether it is listed, and so may be anywhere.</returns>
    /// <exception cref="UrlRefusedException">It may not.</exception>
    public bool Judge(Uri url)
    {
        var host = Plain(url.IdnHost);
        if (IsListed(host, url.Port))
        {
            return true;
        }

        if (!url.IsDefaultPort)
        {
            throw Refused(
                url.AbsoluteUri,
                "other ports than 80 and 443 are asked only where an administrator has listed them (Egress:Internal)"
            );
        }

        if (IPAddress.TryParse(host, out var address))
        {
            Judge(host, url.Port, [address]);
        }

        return false;
    }

    /// <summary>The addresses of a host, of which any may be connected to.</summary>
    /// <exception cref="UrlRefusedException">One of them is not public, and the host is not listed.</exception>
    public void Judge(string host, int port, IReadOnlyCollection<IPAddress> addresses)
    {
        if (addresses.Count == 0)
        {
            throw Refused(host, "it has no address");
        }

        if (!IsListed(host, port) && addresses.FirstOrDefault(a => !IsPublic(a)) is { } inner)
        {
            throw Refused(
                host,
                $"{(host == inner.ToString() ? "that" : $"it leads to {inner}, which")} is no public address, and an administrator has not listed it (Egress:Internal)"
            );
        }
    }

    // A network of .NET also contains what maps IPv4 into IPv6, and compares that as if it were IPv4.
    public static bool IsPublic(IPAddress address) =>
        (address.AddressFamily is AddressFamily.InterNetwork || !address.IsIPv4MappedToIPv6 && Global.Contains(address))
        && !NotPublic.Any(network => network.Contains(address));

    private bool IsListed(string host, int port) =>
        _listed.Contains(
            string.Create(
                CultureInfo.InvariantCulture,
                $"{(host.Contains(':', StringComparison.Ordinal) ? $"[{Plain(host)}]" : Plain(host))}:{port}"
            )
        );

    // Without a zone, which names one of this machine's own links.
    private static string Plain(string host) => host.TrimEnd('.').Split('%')[0].ToLowerInvariant();

    private static bool IsNumber(string label) =>
        label.Length > 0
        && (
            label.All(char.IsAsciiDigit)
            || label.StartsWith("0x", StringComparison.Ordinal) && label[2..].All(char.IsAsciiHexDigit)
        );

    private static UrlRefusedException Refused(string what, string why) =>
        new($"{PlainText.Shown(what, 200)} is not asked: {why}.");
}
