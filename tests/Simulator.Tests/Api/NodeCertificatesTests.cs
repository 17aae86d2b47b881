using System.Net;
using System.Security.Cryptography.X509Certificates;
using Jarvis.Simulator.Hosting;

namespace Jarvis.Simulator.Tests.Api;

public sealed class NodeCertificatesTests : IDisposable
{
    private static readonly DateTimeOffset Now = new(2026, 3, 4, 12, 0, 0, TimeSpan.Zero);
    private readonly DirectoryInfo folder = Directory.CreateTempSubdirectory("sim-certificates-");

    [Fact]
    public void Temporary_clusters_have_distinct_fingerprints_and_do_not_trust_each_other()
    {
        using var first = Create("first");
        using var second = Create("second");

        Assert.NotEqual(
            NodeCertificates.Fingerprint(first.Leaf("pve1")),
            NodeCertificates.Fingerprint(second.Leaf("pve1"))
        );
        Assert.True(IsIssuedBy(first.Leaf("pve1"), first.Root));
        Assert.False(IsIssuedBy(first.Leaf("pve1"), second.Root));
        Assert.Empty(folder.GetFiles("*.key", SearchOption.AllDirectories));
    }

    public void Dispose() => folder.Delete(true);

    private static bool IsIssuedBy(X509Certificate2 leaf, X509Certificate2 root)
    {
        using var chain = new X509Chain();
        chain.ChainPolicy.TrustMode = X509ChainTrustMode.CustomRootTrust;
        chain.ChainPolicy.CustomTrustStore.Add(root);
        chain.ChainPolicy.RevocationMode = X509RevocationMode.NoCheck;
        chain.ChainPolicy.DisableCertificateDownloads = true;
        chain.ChainPolicy.VerificationTime = Now.UtcDateTime;
        return chain.Build(leaf);
    }

    private NodeCertificates Create(string name) =>
        new(Path.Combine(folder.FullName, name), persistent: false, [("pve1", IPAddress.Loopback)], Now);
}
