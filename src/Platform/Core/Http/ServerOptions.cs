using System.ComponentModel.DataAnnotations;
using System.Net;
using System.Net.Sockets;

namespace Jarvis.Platform.Core;

/// <summary>The server's listen address and the requests that it accepts.</summary>
public sealed class ServerOptions : IValidatableObject
{
    /// <summary>
    /// Address to listen on. A loopback address uses HTTP. Any other address (<c>0.0.0.0</c> and <c>::</c> mean all
    /// interfaces) uses HTTPS, or HTTP for the reverse proxies in <c>Server:KnownNetworks</c>.
    /// </summary>
    public string Address { get; set; } = "127.0.0.1";

    /// <summary>Port to listen on; 0 picks a free port.</summary>
    [Range(0, 65535)]
    public int Port { get; set; } = 5080;

    /// <summary>
    /// Whether the server is behind a reverse proxy that terminates TLS and sends <c>X-Forwarded-For</c>,
    /// <c>X-Forwarded-Proto</c> and <c>X-Forwarded-Host</c>.
    /// </summary>
    public bool BehindProxy { get; set; }

    /// <summary>
    /// Networks of the reverse proxies, such as <c>10.0.0.5/32</c>. Requires <c>Server:BehindProxy</c>. Requests from
    /// other networks are rejected.
    /// </summary>
    public List<string> KnownNetworks { get; set; } = [];

    /// <summary>
    /// Allowed host names, without a port, in addition to the machine's own names. Requests for other names are
    /// rejected to prevent DNS rebinding.
    /// </summary>
    public List<string> AllowedHosts { get; set; } = [];

    /// <summary>
    /// Allowed browser origins in addition to the server's own, such as <c>http://localhost:5173</c>.
    /// </summary>
    public List<Uri> AllowedOrigins { get; set; } = [];

    /// <summary>Maximum request body size in bytes.</summary>
    [Range(1024, 1_073_741_824)]
    public long MaxBodyBytes { get; set; } = 1_048_576;

    /// <summary>The address to bind. <c>::</c> includes IPv4, which is all that remains where IPv6 is disabled.</summary>
    internal IPAddress? Listen
    {
        get
        {
            var address = Parse(Address);
            return IPAddress.IPv6Any.Equals(address) && !Socket.OSSupportsIPv6 ? IPAddress.Any : address;
        }
    }

    internal bool IsLoopback => Listen is { } address && IPAddress.IsLoopback(address);

    internal IEnumerable<IPNetwork> Networks => KnownNetworks.Select(IPNetwork.Parse);

    /// <summary>
    /// Parses an IP address or <c>localhost</c>. Returns null for anything else, including short forms such as 1 for
    /// 0.0.0.1, and bracketed addresses, whose port would be ignored.
    /// </summary>
    internal static IPAddress? Parse(string text)
    {
        if (text == "localhost")
        {
            return IPAddress.Loopback;
        }

        var isFullForm = text.Count(c => c == '.') == 3 || text.Contains(':', StringComparison.Ordinal);
        return isFullForm && !text.StartsWith('[') && IPAddress.TryParse(text, out var address) ? address : null;
    }

    public IEnumerable<ValidationResult> Validate(ValidationContext validationContext)
    {
        if (Listen is null)
        {
            yield return new(
                $"'{Address}' is invalid: expected an IP address or localhost. "
                    + $"Use 127.0.0.1 or ::1 for this machine only, and 0.0.0.0 or :: for all interfaces.",
                [nameof(Address)]
            );
        }

        if (BehindProxy && KnownNetworks.Count == 0)
        {
            yield return new(
                "Server:BehindProxy requires the networks of the reverse proxy, such as 10.0.0.5/32 or 127.0.0.0/8.",
                [nameof(KnownNetworks)]
            );
        }

        if (!BehindProxy && KnownNetworks.Count > 0)
        {
            yield return new(
                "this setting requires Server:BehindProxy=true. Remove it if there is no reverse proxy.",
                [nameof(KnownNetworks)]
            );
        }

        foreach (var network in KnownNetworks)
        {
            if (!IPNetwork.TryParse(network, out var parsed))
            {
                yield return new(
                    $"'{network}' is invalid: expected a network such as 10.0.0.5/32 or fd00::/64.",
                    [nameof(KnownNetworks)]
                );
            }
            else if (parsed.PrefixLength == 0)
            {
                yield return new(
                    $"'{network}' is invalid: it matches every address, so any client could spoof its IP address.",
                    [nameof(KnownNetworks)]
                );
            }
        }

        foreach (var host in AllowedHosts.Where(h => h.Any(c => c is '/' or ' ') || h.Count(c => c == ':') == 1))
        {
            yield return new(
                $"'{host}' is invalid: expected a host name without a scheme or port, such as jarvis.example.com.",
                [nameof(AllowedHosts)]
            );
        }

        foreach (var origin in AllowedOrigins.Where(o => o.Scheme is not ("http" or "https") || o.PathAndQuery != "/"))
        {
            yield return new(
                $"'{origin}' is invalid: expected only a scheme, host and port, such as http://localhost:5173.",
                [nameof(AllowedOrigins)]
            );
        }
    }
}
