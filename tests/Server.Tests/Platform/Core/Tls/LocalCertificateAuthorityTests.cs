using Jarvis.Platform.Core;
using Microsoft.Extensions.Time.Testing;

namespace Jarvis.Server.Tests.Platform.Core;

public sealed class LocalCertificateAuthorityTests
{
    private readonly FakeTimeProvider _time = new(new(2026, 6, 1, 12, 0, 0, TimeSpan.Zero));

    [Fact]
    public void A_certificate_is_reissued_by_the_same_CA_when_it_expires_soon_or_lacks_a_name()
    {
        using var folder = new TestFolder();
        var authority = new LocalCertificateAuthority(folder.File("tls"), new(folder.Path), _time);
        using var first = authority.GetOrCreateCertificate(["localhost", "10.0.0.5"]);
        using var again = authority.GetOrCreateCertificate(["localhost"]);
        Assert.Equal(first.Leaf.Thumbprint, again.Leaf.Thumbprint);

        using var withNewName = authority.GetOrCreateCertificate(["localhost", "10.0.0.6"]);
        Assert.NotEqual(first.Leaf.Thumbprint, withNewName.Leaf.Thumbprint);

        _time.Advance(TimeSpan.FromDays(366));
        using var early = authority.GetOrCreateCertificate(["localhost"]);
        Assert.Equal(withNewName.Leaf.Thumbprint, early.Leaf.Thumbprint);
        _time.Advance(TimeSpan.FromDays(2));
        using var renewed = authority.GetOrCreateCertificate(["localhost"]);
        Assert.NotEqual(withNewName.Leaf.Thumbprint, renewed.Leaf.Thumbprint);
        Assert.True(renewed.Leaf.NotAfter.ToUniversalTime() > _time.GetUtcNow().AddDays(396));
        Assert.Equal(first.AuthorityFingerprint, renewed.AuthorityFingerprint);
    }

    [Fact]
    public void A_certificate_that_was_issued_while_the_clock_was_ahead_is_replaced()
    {
        using var folder = new TestFolder();
        var authority = new LocalCertificateAuthority(folder.File("tls"), new(folder.Path), _time);
        authority.GetOrCreateCertificate(["localhost"]).Dispose();
        var now = _time.GetUtcNow();
        _time.AdjustTime(now.AddYears(2));
        authority.GetOrCreateCertificate(["localhost"]).Dispose();
        _time.AdjustTime(now);

        using var current = authority.GetOrCreateCertificate(["localhost"]);

        Assert.InRange(now, current.Leaf.NotBefore.ToUniversalTime(), current.Leaf.NotAfter.ToUniversalTime());
    }

    [Fact]
    public void A_certificate_never_outlives_its_CA_and_is_not_reissued_repeatedly_near_the_end()
    {
        using var folder = new TestFolder();
        var authority = new LocalCertificateAuthority(folder.File("tls"), new(folder.Path), _time);
        authority.GetOrCreateCertificate(["localhost"]).Dispose();
        _time.Advance(TimeSpan.FromDays(3640));
        using var last = authority.GetOrCreateCertificate(["localhost"]);
        Assert.Equal(last.Chain[0].NotAfter, last.Leaf.NotAfter);
        using var again = authority.GetOrCreateCertificate(["localhost"]);
        Assert.Equal(last.Leaf.Thumbprint, again.Leaf.Thumbprint);
    }

    [Fact]
    public void A_certificate_with_a_mismatched_key_is_reissued()
    {
        using var folder = new TestFolder();
        var protector = new SecretProtector(folder.Path);
        var authority = new LocalCertificateAuthority(folder.Path, protector, _time);
        using var first = authority.GetOrCreateCertificate(["localhost"]);
        protector.WriteFile(folder.File("server.key"), protector.ReadFile(folder.File("ca.key")));
        using var second = authority.GetOrCreateCertificate(["localhost"]);
        Assert.NotEqual(first.Leaf.Thumbprint, second.Leaf.Thumbprint);
        Assert.True(second.Leaf.HasPrivateKey);
    }
}
