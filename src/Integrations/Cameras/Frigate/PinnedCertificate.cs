using System.Net.Security;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Jarvis.Platform.Core;

namespace Jarvis.Integrations.Cameras;

/// <summary>
/// Validates a server certificate against the fingerprint that an administrator pinned or, without one, against the
/// system's trusted CAs.
/// </summary>
internal sealed class PinnedCertificate(string? fingerprint)
{
    private volatile string? _rejectedFingerprint;

    /// <summary>The fingerprint of the last rejected certificate, for the administrator to verify and enter.</summary>
    public string? RejectedFingerprint => _rejectedFingerprint;

    public bool Accepts(X509Certificate? certificate, SslPolicyErrors errors)
    {
        if (certificate is null)
        {
            return false;
        }

        var actual = FormatFingerprint(certificate.GetCertHashString(HashAlgorithmName.SHA256));
        // With a pinned fingerprint, no other certificate is accepted, even one signed by a trusted CA.
        var accepted = fingerprint is null
            ? errors is SslPolicyErrors.None
            : actual == CertificateFingerprint.Normalize(fingerprint);
        _rejectedFingerprint = accepted ? null : actual;
        return accepted;
    }

    /// <summary>Returns why an entered fingerprint is invalid, or null if it is valid.</summary>
    public static string? ValidateFingerprint(string? text) =>
        text is null ? null : CertificateFingerprint.GetError(text);

    private static string FormatFingerprint(string hex) =>
        string.Join(':', hex.Chunk(2).Select(pair => new string(pair)));
}
