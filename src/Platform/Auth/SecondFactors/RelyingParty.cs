namespace Jarvis.Platform.Auth;

/// <summary>The address under which the browser reached the server. Passkeys are bound to its host name.</summary>
/// <param name="Host">The lowercase host name, without a port.</param>
/// <param name="Origin">The request's <c>Origin</c> header.</param>
public sealed record RelyingParty(string Host, string Origin)
{
    /// <summary>WebAuthn does not accept an IP address as a relying party ID.</summary>
    internal bool SupportsPasskeys => Uri.CheckHostName(Host) is UriHostNameType.Dns;

    internal static RelyingParty From(HttpRequest request) =>
        new(new HostString(request.Host.Host).ToUriComponent().ToLowerInvariant(), request.Headers.Origin.ToString());

    /// <summary>Whether a page at this origin is the web UI. Browsers also let subdomains use the passkey.</summary>
    internal bool IsOwnOrigin(string origin) =>
        origin == Origin && Uri.TryCreate(origin, UriKind.Absolute, out var uri) && uri.IdnHost == Host;
}
