using System.Collections.Frozen;
using System.Net.Security;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace Jarvis.Proxmox;

/// <summary>
/// Validates server certificates against pinned or learned fingerprints, the cluster's CA, or the public CAs.
/// </summary>
internal sealed class CertificateTrust
{
    private readonly FrozenSet<string> pinned;
    private readonly X509Certificate2Collection? authorities;
    private volatile FrozenSet<string> learned;

    public CertificateTrust(ProxmoxOptions options)
    {
        pinned = options.Fingerprints.Select(Normalize).ToFrozenSet();
        learned = options.LearnedFingerprints.Select(Normalize).ToFrozenSet();
        if (options.CaPem is { } pem)
        {
            authorities = [];
            authorities.ImportFromPem(pem);
            if (authorities.Count == 0)
            {
                throw new ArgumentException("CaPem contains no PEM certificate.", nameof(options));
            }
        }
        else if (options.CaFile is { } file)
        {
            authorities = [];
            authorities.ImportFromPemFile(file);
            if (authorities.Count == 0)
            {
                throw new ArgumentException($"{file} contains no PEM certificate.", nameof(options));
            }
        }
    }

    public static string GetFingerprint(X509Certificate certificate) =>
        BitConverter.ToString(certificate.GetCertHash(HashAlgorithmName.SHA256)).Replace('-', ':');

    /// <summary>Formats a fingerprint as upper-case hex pairs separated by colons.</summary>
    public static string Normalize(string fingerprint)
    {
        var digits = fingerprint.Replace(":", "", StringComparison.Ordinal).Replace(" ", "", StringComparison.Ordinal);
        return digits.Length == 64 && digits.All(char.IsAsciiHexDigit)
            ? string.Join(':', digits.ToUpperInvariant().Chunk(2).Select(pair => new string(pair)))
            : throw new ArgumentException(
                $"'{fingerprint}' is not a SHA-256 fingerprint. Expected 32 hex pairs.",
                nameof(fingerprint)
            );
    }

    public X509ChainPolicy CreateChainPolicy()
    {
        // With pinned fingerprints, public CAs are not accepted, so copying them into every handshake is wasted work.
        var usesPublicAuthorities = authorities is null && pinned.Count == 0;
        var policy = new X509ChainPolicy
        {
            RevocationMode = X509RevocationMode.NoCheck,
            DisableCertificateDownloads = true,
            TrustMode = usesPublicAuthorities ? X509ChainTrustMode.System : X509ChainTrustMode.CustomRootTrust,
        };
        if (authorities is not null)
        {
            policy.CustomTrustStore.AddRange(authorities);
        }

        return policy;
    }

    public bool Accepts(X509Certificate certificate, SslPolicyErrors errors)
    {
        var fingerprint = GetFingerprint(certificate);
        return pinned.Contains(fingerprint)
            || learned.Contains(fingerprint)
            || (errors == SslPolicyErrors.None && (authorities is not null || pinned.Count == 0));
    }

    /// <summary>
    /// Replaces the learned fingerprints and returns whether they changed. They must come from Proxmox over a trusted
    /// connection.
    /// </summary>
    public bool Learn(IEnumerable<string?> fingerprints)
    {
        var reported = fingerprints.Where(IsFingerprint).Select(text => Normalize(text!)).ToFrozenSet();
        var isNew = !reported.SetEquals(learned);
        if (reported.Count > 0)
        {
            learned = reported;
        }

        return isNew && reported.Count > 0;
    }

    public IReadOnlyCollection<string> Learned => learned;

    private static bool IsFingerprint(string? text) =>
        text is { Length: 95 }
        && text.All(character => character == ':' || char.IsAsciiHexDigit(character))
        && text.Count(char.IsAsciiHexDigit) == 64;
}
