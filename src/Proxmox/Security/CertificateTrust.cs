using System.Collections.Frozen;
using System.Net.Security;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace Jarvis.Proxmox;

/// <summary>
/// Validates server certificates against pinned or learned fingerprints, the cluster's CA, or the public CAs. A publicly
/// valid certificate, such as one from ACME, may be replaced by another one for the same names.
/// </summary>
internal sealed class CertificateTrust
{
    private const int MaxPemLength = 16_384;
    private const string ServerAuthentication = "1.3.6.1.5.5.7.3.1";

    private readonly FrozenSet<string> pinned;
    private readonly X509Certificate2Collection? authorities;
    private readonly X509Certificate2Collection? publicAuthorities;
    private volatile FrozenSet<string> learned;
    private volatile string? learnedAuthority;
    private volatile string? publicNames;

    public CertificateTrust(ProxmoxOptions options)
    {
        pinned = options.Fingerprints.Select(Normalize).ToFrozenSet();
        learned = options.LearnedFingerprints.Select(Normalize).ToFrozenSet();
        LearnAuthority(options.LearnedCaPem);
        publicNames = options.LearnedPublicNames;
        publicAuthorities = options.Transport.PublicAuthorities;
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

    /// <summary>Checks the certificate of a handshake. The names of an accepted one replace <see cref="PublicNames"/>.</summary>
    public bool Accept(X509Certificate certificate, X509Chain? chain, SslPolicyErrors errors)
    {
        var fingerprint = GetFingerprint(certificate);
        var names = GetPublicNames(certificate, chain);
        var isTrusted =
            pinned.Contains(fingerprint)
            || learned.Contains(fingerprint)
            || (errors == SslPolicyErrors.None && (authorities is not null || pinned.Count == 0))
            || (names is not null && names == publicNames)
            || IsSignedByLearnedAuthority(certificate);
        if (isTrusted)
        {
            publicNames = names;
        }

        return isTrusted;
    }

    /// <summary>The DNS names of the last accepted certificate, or null if it was not publicly valid.</summary>
    public string? PublicNames => publicNames;

    /// <summary>Replaces the cluster's CA, unless the text is no certificate. It must come over a trusted connection.</summary>
    public void LearnAuthority(string? pem)
    {
        if (pem is not { Length: > 0 and <= MaxPemLength })
        {
            return;
        }

        try
        {
            using var authority = X509Certificate2.CreateFromPem(pem);
            learnedAuthority = authority.ExportCertificatePem();
        }
        catch (CryptographicException)
        {
            // The pinned and learned fingerprints still apply.
        }
    }

    public string? LearnedAuthority => learnedAuthority;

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

    /// <summary>As with a fingerprint, the name is not compared: this CA signs only the cluster's nodes.</summary>
    private bool IsSignedByLearnedAuthority(X509Certificate certificate)
    {
        if (learnedAuthority is not { } pem)
        {
            return false;
        }

        using var authority = X509Certificate2.CreateFromPem(pem);
        using var leaf = new X509Certificate2(certificate);
        using var chain = new X509Chain();
        chain.ChainPolicy.TrustMode = X509ChainTrustMode.CustomRootTrust;
        chain.ChainPolicy.RevocationMode = X509RevocationMode.NoCheck;
        chain.ChainPolicy.DisableCertificateDownloads = true;
        chain.ChainPolicy.CustomTrustStore.Add(authority);
        return chain.Build(leaf);
    }

    /// <summary>Returns the sorted DNS names if a public CA vouches for them. The address is not compared: it is often an IP address.</summary>
    private string? GetPublicNames(X509Certificate certificate, X509Chain? presented)
    {
        // Public CAs sign through an intermediate, so a node's default certificate needs no search in the system's store.
        if (
            certificate is not X509Certificate2 leaf
            || presented is null
            || presented.ChainPolicy.ExtraStore.All(sent =>
                sent.RawDataMemory.Span.SequenceEqual(leaf.RawDataMemory.Span)
            )
        )
        {
            return null;
        }

        using var chain = new X509Chain();
        chain.ChainPolicy.RevocationMode = X509RevocationMode.NoCheck;
        chain.ChainPolicy.DisableCertificateDownloads = true;
        chain.ChainPolicy.ApplicationPolicy.Add(new Oid(ServerAuthentication));
        chain.ChainPolicy.ExtraStore.AddRange(presented.ChainPolicy.ExtraStore);
        if (publicAuthorities is not null)
        {
            chain.ChainPolicy.TrustMode = X509ChainTrustMode.CustomRootTrust;
            chain.ChainPolicy.CustomTrustStore.AddRange(publicAuthorities);
        }

        if (!chain.Build(leaf))
        {
            return null;
        }

        var names = leaf
            .Extensions.OfType<X509SubjectAlternativeNameExtension>()
            .SelectMany(extension => extension.EnumerateDnsNames())
            .Order(StringComparer.Ordinal)
            .ToList();
        return names.Count > 0 ? string.Join(' ', names) : null;
    }

    private static bool IsFingerprint(string? text) =>
        text is { Length: 95 }
        && text.All(character => character == ':' || char.IsAsciiHexDigit(character))
        && text.Count(char.IsAsciiHexDigit) == 64;
}
