using System.Net;

namespace Jarvis.Server.Hosting;

/// <summary>Judges the addresses that an administrator enters: private ones are legal, for one's own servers stand there.</summary>
internal static class OutsideAddress
{
    private static readonly IPNetwork[] PrivateNetworks =
    [
        .. new[] { "127.0.0.0/8", "10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16", "::1/128", "fc00::/7" }.Select(
            IPNetwork.Parse
        ),
    ];

    /// <summary>What is wrong with an address of HTTP; null when nothing is.</summary>
    public static string? Mistake(string text, bool secret) =>
        !Uri.TryCreate(text, UriKind.Absolute, out var address)
        || address.Scheme is not ("https" or "http")
        || address.UserInfo.Length > 0
        || address.Fragment.Length > 0
            ? "The address must begin with https:// or http://, without a name or password in it."
        : secret && address.Scheme is "http" && !StaysHome(address.Host)
            ? "The address must begin with https://, for a secret goes there; http:// is for your own network alone."
        : null;

    /// <summary>A password goes in clear to this machine and to a private network, never into the world.</summary>
    public static bool StaysHome(string host) =>
        IPAddress.TryParse(host.Trim('[', ']'), out var address)
            ? Array.Exists(PrivateNetworks, n => n.Contains(address))
            : !host.Contains('.', StringComparison.Ordinal)
                || Array.Exists([".local", ".lan", ".internal", ".home.arpa"], e =>
                    host.EndsWith(e, StringComparison.OrdinalIgnoreCase)
                );
}
