using System.Net;

namespace Jarvis.Platform.Core;

/// <summary>
/// Validates the addresses of external services that an administrator enters. Private addresses are allowed, because
/// self-hosted services use them.
/// </summary>
internal static class ExternalAddress
{
    public static IReadOnlyList<string> PrivateDomains { get; } = [".local", ".lan", ".internal", ".home.arpa"];

    public static IReadOnlyList<IPNetwork> PrivateNetworks { get; } =
    [
        .. new[] { "127.0.0.0/8", "10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16", "::1/128", "fc00::/7" }.Select(
            IPNetwork.Parse
        ),
    ];

    /// <summary>Returns the validation error of an HTTP URL, or null if it is valid.</summary>
    public static string? GetError(string text, bool sendsSecret)
    {
        if (NumericHost.GetError(text) is { } hostError)
        {
            return hostError;
        }

        if (!Uri.TryCreate(text, UriKind.Absolute, out var address) || address.Scheme is not ("https" or "http"))
        {
            return "The address must begin with https:// or http://, followed by a valid host and an optional port.";
        }

        if (address.UserInfo.Length > 0)
        {
            return "The address must not contain a user name or password.";
        }

        if (address.Fragment.Length > 0)
        {
            return "The address must not contain a fragment. Remove the # and everything after it.";
        }

        if (sendsSecret && address.Scheme is "http" && !IsPrivateHost(address.Host))
        {
            return "The address must begin with https://, because a secret is sent to it. "
                + "http:// is only allowed on a private network.";
        }

        return null;
    }

    /// <summary>Returns the scheme, host and port.</summary>
    public static string GetOrigin(Uri address) =>
        address.IsAbsoluteUri ? address.GetLeftPart(UriPartial.Authority) : address.OriginalString;

    /// <summary>Whether the scheme, host and port are the same.</summary>
    public static bool HasSameOrigin(Uri? previous, Uri current) =>
        previous is not null && GetOrigin(previous) == GetOrigin(current);

    /// <summary>
    /// Whether the host is this machine or on a private network. Only such hosts may receive a password unencrypted.
    /// </summary>
    public static bool IsPrivateHost(string host) =>
        IPAddress.TryParse(host.Trim('[', ']'), out var address)
            ? PrivateNetworks.Any(n => n.Contains(address))
            : !host.Contains('.', StringComparison.Ordinal)
                || PrivateDomains.Any(domain => host.EndsWith(domain, StringComparison.OrdinalIgnoreCase));
}
