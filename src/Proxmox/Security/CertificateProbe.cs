namespace Jarvis.Proxmox;

/// <summary>The certificate that a server presented in a TLS handshake, before any request was sent.</summary>
public sealed record CertificateProbe
{
    /// <summary>SHA-256, upper-case hex pairs with colons.</summary>
    public required string Fingerprint { get; init; }

    public required string Subject { get; init; }

    public required string Issuer { get; init; }

    /// <summary>The certificate's subject alternative names: host names and IP addresses.</summary>
    public required IReadOnlyList<string> Names { get; init; }

    public required DateTimeOffset NotBefore { get; init; }

    public required DateTimeOffset NotAfter { get; init; }

    /// <summary>Whether the certificate chains to a public CA and matches the requested host name.</summary>
    public required bool IsTrusted { get; init; }

    /// <summary>The reasons why the certificate is not trusted. Empty if it is trusted.</summary>
    public required IReadOnlyList<string> Problems { get; init; }
}
