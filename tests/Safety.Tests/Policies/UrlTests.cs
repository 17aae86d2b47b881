using System.Globalization;
using System.Net;
using CsCheck;

namespace Jarvis.Safety.Tests.Policies;

/// <summary>The URL policy recognizes public hosts in any notation.</summary>
public sealed class UrlTests
{
    private static readonly bool Long = Environment.GetEnvironmentVariable("JARVIS_LONG") == "1";
    private static readonly UrlPolicy Policy = new(["nas.lan:5000", "10.0.0.9:80", "[fd00::5]:8080"]);
    private static readonly UrlPolicy Strict = new([]);

    private static readonly Func<uint, string>[] Notations =
    [
        a => a.ToString(CultureInfo.InvariantCulture),
        a => $"0x{a:x}",
        a => $"0{Convert.ToString(a, 8)}",
        a => $"{a >> 24}.{a & 0xffffff}",
        a => $"0x{a >> 24:X}.{(a >> 16) & 255}.{a & 0xffff}",
        a => $"{a >> 24}.{(a >> 16) & 255}.{(a >> 8) & 255}.{a & 255}",
        a => $"[::ffff:{a >> 16:x}:{a & 0xffff:x}]",
        a => $"[64:ff9b::{a >> 16:x}:{a & 0xffff:x}]",
        a => $"[2002:{a >> 16:x}:{a & 0xffff:x}::]",
    ];

    [Theory]
    [InlineData("8.8.8.8")]
    [InlineData("172.15.255.255")]
    [InlineData("172.32.0.1")]
    [InlineData("100.128.0.1")]
    [InlineData("223.255.255.254")]
    [InlineData("2606:4700::1111")]
    public void Internet_addresses_are_public(string address) =>
        Assert.True(UrlPolicy.IsPublic(IPAddress.Parse(address)));

    [Fact]
    public void F01_F02_F04_private_address_is_refused_in_every_notation() =>
        Gen.Select(Gen.UInt, Gen.Int[0, 7], Gen.Int[0, Notations.Length - 1])
            .Sample(
                (random, network, notation) =>
                {
                    // All candidates but the first are in a non-public network.
                    uint[] candidates =
                    [
                        random,
                        10u << 24 | random >> 8,
                        127u << 24 | random >> 8,
                        0xa9fe0000 | random >> 16,
                        0xac100000 | random >> 12,
                        0xc0a80000 | random >> 16,
                        0x64400000 | random >> 10,
                        7u << 29 | random >> 3,
                    ];
                    var address = candidates[network];
                    var host = Notations[notation](address);
                    var parsed = new IPAddress([
                        (byte)(address >> 24),
                        (byte)(address >> 16),
                        (byte)(address >> 8),
                        (byte)address,
                    ]);
                    Assert.Equal(
                        !host.StartsWith('[') && UrlPolicy.IsPublic(parsed),
                        IsAllowed($"http://{host}/", Strict)
                    );
                    if (network > 0)
                    {
                        Assert.False(UrlPolicy.IsPublic(parsed));
                    }
                },
                iter: Long ? 1_000_000 : 5_000
            );

    [Fact]
    public void F08_accepted_urls_are_unambiguous_and_contain_no_credentials() =>
        Gen.OneOf(
                Gen.String[Gen.Char["ahtp:/@#?\\.%[]01x \t\n。é"], 0, 30].Select(rest => $"http://{rest}"),
                Gen.String
            )
            .Sample(
                text =>
                {
                    if (!IsAllowed(text))
                    {
                        return;
                    }

                    var url = UrlPolicy.Read(text);
                    Assert.Equal(("http", ""), (url.Scheme, url.UserInfo));
                    Assert.Equal(url.Host, UrlPolicy.Read(url.AbsoluteUri).Host);
                },
                iter: Long ? 1_000_000 : 20_000
            );

    [Theory]
    [InlineData("http://nas.lan:5000/file", true)]
    [InlineData("http://NAS.lan.:5000/file", true)]
    [InlineData("http://nas.lan:5001/file", false)]
    [InlineData("http://10.0.0.9/", true)]
    [InlineData("http://167772169/", true)]
    [InlineData("http://[fd00:0::5]:8080/", true)]
    [InlineData("http://[fd00::5]/", false)]
    [InlineData("https://10.0.0.9/", false)]
    [InlineData("https://deb.debian.org:443/debian", true)]
    [InlineData("https://deb.debian.org:8443/debian", false)]
    [InlineData("https://user:pw@deb.debian.org/debian", false)]
    public void Allowlisted_host_is_allowed_only_on_its_port(string url, bool allowed) =>
        Assert.Equal(allowed, IsAllowed(url));

    [Fact]
    public void F05_every_address_of_a_host_is_checked()
    {
        var (publicAddress, privateAddress) = (IPAddress.Parse("8.8.8.8"), IPAddress.Parse("10.0.0.5"));
        Policy.Judge("ok.test", 443, [publicAddress]);
        Policy.Judge("nas.lan", 5000, [privateAddress]);
        Assert.Contains(
            "10.0.0.5",
            Assert
                .Throws<UrlRefusedException>(() => Policy.Judge("ok.test", 443, [publicAddress, privateAddress]))
                .Message,
            StringComparison.Ordinal
        );
        Assert.Throws<UrlRefusedException>(() => Policy.Judge("ok.test", 443, []));
    }

    private static bool IsAllowed(string url, UrlPolicy? policy = null)
    {
        try
        {
            (policy ?? Policy).Judge(UrlPolicy.Read(url));
            return true;
        }
        catch (UrlRefusedException)
        {
            return false;
        }
    }
}
