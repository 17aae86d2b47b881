using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace Jarvis.Simulator.Hosting;

/// <summary>
/// The cluster CA and a leaf certificate for each node. Persistent certificates are stored in a folder with their keys,
/// so that the fingerprints survive a restart. Otherwise only the CA certificate is written.
/// </summary>
internal sealed class NodeCertificates : IDisposable
{
    private const string CaSubject =
        "CN=Proxmox Virtual Environment, OU=c7d1a0a0-0000-4000-8000-000000000001, O=PVE Cluster Manager CA";

    private const string CaName = "pve-root-ca";

    // Key generation is slow, so temporary leaf certificates share one key per process. Their serial numbers keep the
    // fingerprints distinct, and each cluster's own CA key keeps one cluster's CA from validating another's nodes.
    private static readonly Lazy<ECDsa> SharedLeafKey = new(CreateKey);
    private static readonly Lock SharedLeafKeyLock = new();

    private readonly Dictionary<string, X509Certificate2> leaves = new(StringComparer.Ordinal);
    private readonly string folder;
    private readonly bool persistent;
    private readonly DateTimeOffset now;

    public NodeCertificates(
        string folder,
        bool persistent,
        IReadOnlyList<(string Node, IPAddress Address)> nodes,
        DateTimeOffset now
    )
    {
        this.folder = folder;
        this.persistent = persistent;
        this.now = now;
        Directory.CreateDirectory(folder);
        Root = Load(CaName) ?? CreateRoot();
        using var rootKey = Root.GetECDsaPrivateKey()
            ?? throw new ArgumentException($"{CaFile} must have an ECDSA key");
        var signer = X509SignatureGenerator.CreateForECDsa(rootKey);
        foreach (var (node, address) in nodes)
        {
            var existing = Load(node);
            leaves[node] =
                existing is not null && IsValidFor(existing, address) ? existing : CreateLeaf(node, address, signer);
        }
    }

    public X509Certificate2 Root { get; }

    public string CaFile => Path.Combine(folder, CaName + ".pem");

    public X509Certificate2 Leaf(string node) => leaves[node];

    public static string Fingerprint(X509Certificate2 certificate) =>
        string.Join(':', SHA256.HashData(certificate.RawData).Select(b => b.ToString("X2", null)));

    public void Dispose()
    {
        Root.Dispose();
        foreach (var leaf in leaves.Values)
        {
            leaf.Dispose();
        }
    }

    // On Linux, a certificate shares an OpenSSL key's handle, but has to export and import any other key.
    private static ECDsa CreateKey() =>
        OperatingSystem.IsLinux()
            ? new ECDsaOpenSsl(ECCurve.NamedCurves.nistP256)
            : ECDsa.Create(ECCurve.NamedCurves.nistP256);

    private bool IsValidFor(X509Certificate2 leaf, IPAddress address)
    {
        var names = leaf.Extensions.OfType<X509SubjectAlternativeNameExtension>().FirstOrDefault();
        return leaf.IssuerName.RawData.AsSpan().SequenceEqual(Root.SubjectName.RawData)
            && leaf.NotAfter > now.UtcDateTime
            && names?.EnumerateIPAddresses().Contains(address) == true;
    }

    private X509Certificate2? Load(string name)
    {
        var pem = Path.Combine(folder, name + ".pem");
        var key = Path.Combine(folder, name + ".key");
        return persistent && File.Exists(pem) && File.Exists(key) ? X509Certificate2.CreateFromPemFile(pem, key) : null;
    }

    private X509Certificate2 CreateRoot()
    {
        using var key = CreateKey();
        var request = new CertificateRequest(CaSubject, key, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(new X509BasicConstraintsExtension(true, false, 0, true));
        request.CertificateExtensions.Add(new X509SubjectKeyIdentifierExtension(request.PublicKey, false));
        request.CertificateExtensions.Add(
            new X509KeyUsageExtension(X509KeyUsageFlags.KeyCertSign | X509KeyUsageFlags.CrlSign, true)
        );
        var root = request.CreateSelfSigned(now.AddDays(-1), now.AddYears(10));
        Write(CaName + ".pem", root.ExportCertificatePem());
        if (persistent)
        {
            Write(CaName + ".key", key.ExportPkcs8PrivateKeyPem());
        }

        return root;
    }

    private X509Certificate2 CreateLeaf(string node, IPAddress address, X509SignatureGenerator signer)
    {
        if (!persistent)
        {
            lock (SharedLeafKeyLock)
            {
                return IssueLeaf(node, address, SharedLeafKey.Value, signer);
            }
        }

        using var key = CreateKey();
        var leaf = IssueLeaf(node, address, key, signer);
        Write(node + ".key", key.ExportPkcs8PrivateKeyPem());
        Write(node + ".pem", leaf.ExportCertificatePem());
        return leaf;
    }

    private X509Certificate2 IssueLeaf(string node, IPAddress address, ECDsa key, X509SignatureGenerator signer)
    {
        var subject = $"OU=PVE Cluster Node, O=Proxmox Virtual Environment, CN={node}.lan";
        var request = new CertificateRequest(subject, key, HashAlgorithmName.SHA256);
        var names = new SubjectAlternativeNameBuilder();
        names.AddIpAddress(address);
        names.AddDnsName("localhost");
        names.AddDnsName(node);
        names.AddDnsName(node + ".lan");
        request.CertificateExtensions.Add(names.Build());
        request.CertificateExtensions.Add(new X509BasicConstraintsExtension(false, false, 0, false));
        request.CertificateExtensions.Add(
            new X509EnhancedKeyUsageExtension([new Oid("1.3.6.1.5.5.7.3.1"), new Oid("1.3.6.1.5.5.7.3.2")], false)
        );
        request.CertificateExtensions.Add(X509AuthorityKeyIdentifierExtension.CreateFromCertificate(Root, true, false));
        var serialNumber = RandomNumberGenerator.GetBytes(12);
        using var leaf = request.Create(Root.SubjectName, signer, now.AddDays(-1), now.AddYears(2), serialNumber);
        return leaf.CopyWithPrivateKey(key);
    }

    private void Write(string name, string text)
    {
        var options = new FileStreamOptions { Mode = FileMode.Create, Access = FileAccess.Write };
        if (!OperatingSystem.IsWindows())
        {
            options.UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite;
        }

        using var writer = new StreamWriter(Path.Combine(folder, name), options);
        writer.Write(text);
    }
}
