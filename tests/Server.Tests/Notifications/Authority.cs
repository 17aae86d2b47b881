using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace Jarvis.Server.Tests.Notifications;

/// <summary>An authority of somebody's own, and a certificate by it for this machine, as files.</summary>
internal sealed class Authority
{
    private static readonly DateTimeOffset Since = new(2025, 1, 1, 0, 0, 0, TimeSpan.Zero);
    private static readonly DateTimeOffset Until = new(2090, 1, 1, 0, 0, 0, TimeSpan.Zero);

    public Authority(TestFolder folder, string name)
    {
        (Own, Key, Certificate) = (
            folder.File($"{name}-ca.pem"),
            folder.File($"{name}.key"),
            folder.File($"{name}.pem")
        );
        using var own = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var asked = new CertificateRequest($"CN={name}", own, HashAlgorithmName.SHA256);
        asked.CertificateExtensions.Add(new X509BasicConstraintsExtension(true, false, 0, true));
        asked.CertificateExtensions.Add(new X509KeyUsageExtension(X509KeyUsageFlags.KeyCertSign, true));
        using var authority = asked.CreateSelfSigned(Since, Until);
        File.WriteAllText(Own, authority.ExportCertificatePem());

        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var leaf = new CertificateRequest("CN=receiver", key, HashAlgorithmName.SHA256);
        var names = new SubjectAlternativeNameBuilder();
        names.AddIpAddress(IPAddress.Loopback);
        leaf.CertificateExtensions.Add(names.Build());
        using var signed = leaf.Create(
            authority,
            Since.AddDays(1),
            Until.AddDays(-1),
            RandomNumberGenerator.GetBytes(8)
        );
        File.WriteAllText(Certificate, signed.ExportCertificatePem());
        File.WriteAllText(Key, key.ExportPkcs8PrivateKeyPem());
    }

    public string Own { get; }

    public string Key { get; }

    public string Certificate { get; }
}
