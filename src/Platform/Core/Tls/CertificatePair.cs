using System.Globalization;
using System.Net.Security;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace Jarvis.Platform.Core;

/// <summary>A certificate with its private key and its issuer chain.</summary>
internal sealed record CertificatePair(X509Certificate2 Leaf, X509Certificate2Collection Chain) : IDisposable
{
    /// <summary>The SHA-256 fingerprint of the last certificate in the chain, formatted as <c>AA:BB:…</c>.</summary>
    public string AuthorityFingerprint =>
        string.Join(
            ':',
            SHA256
                .HashData((Chain.Count > 0 ? Chain[^1] : Leaf).RawData)
                .Select(b => b.ToString("X2", CultureInfo.InvariantCulture))
        );

    /// <exception cref="CryptographicException">The files do not contain a certificate and its key.</exception>
    /// <exception cref="IOException">A file cannot be read.</exception>
    public static CertificatePair Read(string certificateFile, string keyFile) =>
        FromPem(PemFile.ReadCertificates(certificateFile), PemFile.ReadPrivateKey(keyFile));

    /// <exception cref="CryptographicException">The texts are not a certificate and its key.</exception>
    public static CertificatePair FromPem(string certificates, string key)
    {
        var leaf = X509Certificate2.CreateFromPem(certificates, key);
        var chain = new X509Certificate2Collection();
        chain.ImportFromPem(certificates);
        chain.RemoveAt(0);
        return new(leaf, chain);
    }

    public SslStreamCertificateContext ToContext() => SslStreamCertificateContext.Create(Leaf, Chain, offline: true);

    public void Dispose()
    {
        Leaf.Dispose();
        foreach (var certificate in Chain)
        {
            certificate.Dispose();
        }
    }
}
