using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace Jarvis.Server.Tests.Integrations.Notifications;

/// <summary>Writes a private CA and a loopback certificate signed by it to PEM files.</summary>
internal sealed class PrivateCa
{
    private static readonly DateTimeOffset NotBefore = new(2025, 1, 1, 0, 0, 0, TimeSpan.Zero);
    private static readonly DateTimeOffset NotAfter = new(2090, 1, 1, 0, 0, 0, TimeSpan.Zero);

    public PrivateCa(TestFolder folder, string name)
    {
        (CaCertificate, Key, Certificate) = (
            folder.File($"{name}-ca.pem"),
            folder.File($"{name}.key"),
            folder.File($"{name}.pem")
        );
        using var caKey = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var caRequest = new CertificateRequest($"CN={name}", caKey, HashAlgorithmName.SHA256);
        caRequest.CertificateExtensions.Add(new X509BasicConstraintsExtension(true, false, 0, true));
        caRequest.CertificateExtensions.Add(new X509KeyUsageExtension(X509KeyUsageFlags.KeyCertSign, true));
        using var authority = caRequest.CreateSelfSigned(NotBefore, NotAfter);
        File.WriteAllText(CaCertificate, authority.ExportCertificatePem());

        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var leaf = new CertificateRequest("CN=receiver", key, HashAlgorithmName.SHA256);
        var names = new SubjectAlternativeNameBuilder();
        names.AddIpAddress(IPAddress.Loopback);
        leaf.CertificateExtensions.Add(names.Build());
        using var signed = leaf.Create(
            authority,
            NotBefore.AddDays(1),
            NotAfter.AddDays(-1),
            RandomNumberGenerator.GetBytes(8)
        );
        File.WriteAllText(Certificate, signed.ExportCertificatePem());
        File.WriteAllText(Key, key.ExportPkcs8PrivateKeyPem());
    }

    public string CaCertificate { get; }

    public string Key { get; }

    public string Certificate { get; }
}
