namespace Jarvis.Simulator.Engine;

internal sealed class VirtualCertificate
{
    public required string FileName { get; init; }
    public required string Subject { get; init; }
    public required string Issuer { get; init; }
    public required DateTimeOffset NotBefore { get; set; }
    public required DateTimeOffset NotAfter { get; set; }
    public required IReadOnlyList<string> San { get; init; }

    /// <summary>
    /// The SHA-256 fingerprint. Replaced by the actual one when the simulator serves the certificate.
    /// </summary>
    public required string Fingerprint { get; set; }

    /// <summary>Null unless the simulator serves the certificate.</summary>
    public string? Pem { get; set; }
}
