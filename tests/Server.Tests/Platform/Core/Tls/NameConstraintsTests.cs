using System.Diagnostics;
using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using Jarvis.Platform.Core;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;

namespace Jarvis.Server.Tests.Platform.Core;

/// <summary>OpenSSL decides what a device that trusts the built-in CA accepts.</summary>
[WithWorkers(WorkerGroups.All)]
public sealed class NameConstraintsTests : IDisposable
{
    private static readonly string[] Names = ["localhost", "::1", "cloud", "home.example.org", "203.0.113.7"];
    private readonly FakeTimeProvider _time = new(new(2026, 6, 1, 12, 0, 0, TimeSpan.Zero));
    private readonly TestFolder _folder = new();

    private SecretProtector Protector => new(_folder.Path);

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("home.example.org", true)]
    [InlineData("cloud", true)]
    [InlineData("jarvis.home.arpa", true)]
    [InlineData("203.0.113.7", true)]
    [InlineData("192.168.7.9", true)]
    [InlineData("172.31.0.1", true)]
    [InlineData("100.101.1.2", true)]
    [InlineData("fd00::5", true)]
    [InlineData("bank.example", false)]
    [InlineData("example.org", false)]
    [InlineData("myhome.example.org", false)]
    [InlineData("bank.cloud", false)]
    [InlineData("203.0.113.8", false)]
    [InlineData("172.32.0.1", false)]
    [InlineData("2001:db8::1", false)]
    public async Task The_key_of_a_new_CA_certifies_only_its_names_and_private_addresses(string name, bool isValid)
    {
        using var pair = Issue(Names);
        Sign(name, "other.pem");

        var result = await VerifyAsync("ca.pem", "other.pem");

        Assert.Contains(isValid ? ": OK" : "subtree violation", result, StringComparison.Ordinal);
        Assert.Equal(isValid, NameConstraints.Read(pair.Chain[0])!.Permits(name));
    }

    [Fact]
    public async Task A_later_name_that_the_CA_cannot_certify_is_left_out_and_the_others_stay_valid()
    {
        using var first = Issue(Names);
        string[] later = [.. Names, "10.1.2.3", "other.example", "2001:db8::1"];

        using var second = Issue(later);
        using var third = Issue(later);

        Assert.Contains(": OK", await VerifyAsync("ca.pem", "server.pem"), StringComparison.Ordinal);
        Assert.Equal(["other.example", "2001:db8::1"], later.Where(name => !second.Leaf.MatchesHostname(name)));
        Assert.Equal(first.AuthorityFingerprint, second.AuthorityFingerprint);
        Assert.Equal(second.Leaf.Thumbprint, third.Leaf.Thumbprint);
    }

    [Fact]
    public async Task An_unconstrained_CA_is_constrained_and_devices_with_its_earlier_certificate_keep_working()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest("CN=Jarvis on old, O=Jarvis", key, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(new X509BasicConstraintsExtension(true, true, 0, true));
        request.CertificateExtensions.Add(new X509SubjectKeyIdentifierExtension(request.PublicKey, false));
        using var earlier = request.CreateSelfSigned(_time.GetUtcNow().AddYears(-1), _time.GetUtcNow().AddYears(9));
        File.WriteAllText(_folder.File("earlier.pem"), earlier.ExportCertificatePem());
        File.Copy(_folder.File("earlier.pem"), _folder.File("ca.pem"));
        Protector.WriteFile(_folder.File("ca.key"), Encoding.ASCII.GetBytes(key.ExportPkcs8PrivateKeyPem()));

        using var pair = Issue(Names);
        Sign("bank.example", "other.pem");

        Assert.Contains(": OK", await VerifyAsync("earlier.pem", "server.pem"), StringComparison.Ordinal);
        Assert.Contains(": OK", await VerifyAsync("ca.pem", "server.pem"), StringComparison.Ordinal);
        Assert.Contains("subtree violation", await VerifyAsync("ca.pem", "other.pem"), StringComparison.Ordinal);

        // A paired watcher builds the chain like this.
        using var chain = new X509Chain();
        chain.ChainPolicy.TrustMode = X509ChainTrustMode.CustomRootTrust;
        chain.ChainPolicy.RevocationMode = X509RevocationMode.NoCheck;
        chain.ChainPolicy.VerificationTime = _time.GetUtcNow().UtcDateTime;
        chain.ChainPolicy.CustomTrustStore.ImportFromPemFile(_folder.File("earlier.pem"));
        chain.ChainPolicy.ExtraStore.AddRange(pair.Chain);
        Assert.True(chain.Build(pair.Leaf));
    }

    [Fact]
    public async Task A_configured_name_that_is_left_out_gets_a_warning()
    {
        await using var server = await TestServer.StartAsync();
        Assert.Empty(GetWarnings("first.example"));

        var warning = Assert.Single(GetWarnings("first.example", "jarvis.lan", "later.example"));

        Assert.StartsWith("The TLS certificate does not cover later.example", warning, StringComparison.Ordinal);

        List<string> GetWarnings(params string[] hosts)
        {
            var supervisor = server.Services.GetRequiredService<WorkerSupervisor>();
            var log = NullLogger<ServerCertificate>.Instance;
            using var certificate = new ServerCertificate(new(), hosts, _folder.Path, Protector, log, supervisor);
            return [.. certificate.GetWarnings()];
        }
    }

    [Fact]
    public async Task A_new_machine_name_gets_a_warning_once_it_is_requested_and_an_earlier_name_stays_valid()
    {
        using var earlier = Issue(Names);
        var newName = LocalMachineNames
            .GetHostNames()
            .FirstOrDefault(name => !LocalCertificateAuthority.CanCertify(earlier.Chain[0], name));
        Assert.SkipWhen(newName is null, "Every CA covers the names of this machine.");
        await using var server = await TestServer.StartAsync();
        var supervisor = server.Services.GetRequiredService<WorkerSupervisor>();
        var log = NullLogger<ServerCertificate>.Instance;
        using var certificate = new ServerCertificate(new(), ["cloud"], _folder.Path, Protector, log, supervisor);
        certificate.Select("other.example");
        Assert.True(certificate.Select("cloud").TargetCertificate.MatchesHostname("cloud"));
        Assert.Equal(earlier.AuthorityFingerprint, certificate.Authority!.Fingerprint);
        Assert.Empty(certificate.GetWarnings());

        certificate.Select(newName);

        var warning = Assert.Single(certificate.GetWarnings());
        Assert.StartsWith($"The TLS certificate does not cover {newName}, because", warning, StringComparison.Ordinal);
    }

    private CertificatePair Issue(string[] names) =>
        new LocalCertificateAuthority(_folder.Path, Protector, _time).GetOrCreateCertificate(names);

    private void Sign(string name, string file)
    {
        using var authority = X509Certificate2.CreateFromPem(
            File.ReadAllText(_folder.File("ca.pem")),
            Protector.ReadText(_folder.File("ca.key"))
        );
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest("CN=Other", key, HashAlgorithmName.SHA256);
        var names = new SubjectAlternativeNameBuilder();
        if (IPAddress.TryParse(name, out var address))
        {
            names.AddIpAddress(address);
        }
        else
        {
            names.AddDnsName(name);
        }

        request.CertificateExtensions.Add(names.Build());
        using var leaf = request.Create(authority, _time.GetUtcNow().AddHours(-1), _time.GetUtcNow().AddDays(1), [1]);
        File.WriteAllText(_folder.File(file), leaf.ExportCertificatePem());
    }

    private async Task<string> VerifyAsync(string authority, string certificate)
    {
        var now = $"{_time.GetUtcNow().ToUnixTimeSeconds()}";
        string[] arguments = ["verify", "-purpose", "sslserver", "-attime", now, "-CAfile", authority, certificate];
        using var openssl = Process.Start(
            new ProcessStartInfo("openssl", arguments)
            {
                WorkingDirectory = _folder.Path,
                RedirectStandardOutput = true,
                RedirectStandardError = true,
            }
        )!;
        var cancellation = TestContext.Current.CancellationToken;
        return await openssl.StandardOutput.ReadToEndAsync(cancellation)
            + await openssl.StandardError.ReadToEndAsync(cancellation);
    }
}
