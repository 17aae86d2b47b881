using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Text.RegularExpressions;

namespace Jarvis.Platform.Core;

/// <summary>A node's address, parsed from a host name, a browser's address bar or an API URL.</summary>
/// <param name="Url">The scheme, host and port. Without a port, a bare host uses 8006 and a URL uses 443.</param>
/// <param name="IsUrlWithoutPort">Whether the text was <c>https://HOST</c>, where a user may also mean port 8006.</param>
internal sealed partial record ProxmoxAddress(Uri Url, bool IsUrlWithoutPort)
{
    public const int DefaultPort = 8006;
    private const int HttpsPort = 443;

    private int DirectPort { get; init; } = DefaultPort;

    /// <summary>Returns null if the text is not an address.</summary>
    public static ProxmoxAddress? Parse(string text) => Parse(text, DefaultPort);

    /// <summary>Parses the address of a Proxmox product whose API uses another port than 8006.</summary>
    public static ProxmoxAddress? Parse(string text, int defaultPort)
    {
        var match = Parts().Match(PastedText.Clean(text));
        if (!match.Success)
        {
            return null;
        }

        var authority = match.Groups["authority"].Value;
        if (
            !authority.StartsWith('[')
            && IPAddress.TryParse(authority, out var ip)
            && ip.AddressFamily is AddressFamily.InterNetworkV6
        )
        {
            authority = $"[{ip}]";
        }

        var hostAndPort = HostAndPort().Match(authority);
        if (!hostAndPort.Success)
        {
            return null;
        }

        var hasPort = hostAndPort.Groups["port"].Success;
        var isUrlWithoutPort = match.Groups["scheme"].Success && !hasPort;
        var port = isUrlWithoutPort ? HttpsPort : defaultPort;
        if (hasPort)
        {
            port = int.Parse(hostAndPort.Groups["port"].ValueSpan, CultureInfo.InvariantCulture);
        }

        return
            port is > 0 and <= IPEndPoint.MaxPort
            && Uri.TryCreate($"https://{hostAndPort.Groups["host"].Value}:{port}", UriKind.Absolute, out var url)
            ? new(url, isUrlWithoutPort) { DirectPort = defaultPort }
            : null;
    }

    /// <summary>Always includes the port, so that the result parses to the same address.</summary>
    public static string Format(Uri url) => $"https://{url.Host}:{url.Port}";

    /// <summary>For <c>https://HOST</c>, returns port 8006 unless only port 443 accepts connections.</summary>
    public async Task<Uri> ResolveAsync(Func<Uri, Task<bool>> acceptsConnections)
    {
        if (!IsUrlWithoutPort)
        {
            return Url;
        }

        var direct = new UriBuilder(Url) { Port = DirectPort }.Uri;
        return !await acceptsConnections(direct) && await acceptsConnections(Url) ? Url : direct;
    }

    [GeneratedRegex(
        @"\A(?<scheme>https://)?(?<authority>[^/?#\s]+)(?:/+(?:api2/(?:json|extjs)(?:/[^?#\s]*)?)?(?:\?[^#\s]*)?)?(?:#\S*)?\z",
        RegexOptions.IgnoreCase
    )]
    private static partial Regex Parts();

    [GeneratedRegex(
        @"\A(?<host>\[[0-9A-Fa-f:.]+\]|[A-Za-z0-9_](?:[A-Za-z0-9_.-]{0,251}[A-Za-z0-9_])?)(?::(?<port>[0-9]{1,5}))?\z"
    )]
    private static partial Regex HostAndPort();
}

/// <summary>Marks a URL setting that takes every form of <see cref="ProxmoxAddress"/>, also those without a scheme.</summary>
[AttributeUsage(AttributeTargets.Property)]
internal sealed class ProxmoxAddressAttribute : Attribute;
