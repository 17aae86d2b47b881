using Jarvis.Integrations.Cameras;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Microsoft.Extensions.Configuration;

namespace Jarvis.Server.Tests.Platform.Core;

public sealed class ValueParserTests
{
    private const string Secret = "0a1b2c3d-1111-2222-3333-0123456789ab";
    private const string Token = $"root@pam!jarvis={Secret}";
    private const string Fingerprint =
        "F0:01:02:03:04:05:06:07:08:09:0A:0B:0C:0D:0E:0F:10:11:12:13:14:15:16:17:18:19:1A:1B:1C:1D:1E:1F";

    [Theory]
    [InlineData("pve", "https://pve:8006")]
    [InlineData("pve:8006/", "https://pve:8006")]
    [InlineData("10.0.0.11:8007", "https://10.0.0.11:8007")]
    [InlineData(" \"https://PVE:8006/\"\r", "https://pve:8006")]
    [InlineData("https://pve:8006/#v1:0:18:4:::::::", "https://pve:8006")]
    [InlineData("https://pve:8006/?console=kvm&vmid=100", "https://pve:8006")]
    [InlineData("pve:8006/api2/json", "https://pve:8006")]
    [InlineData("https://pve:8006/api2/json/version", "https://pve:8006")]
    [InlineData("https://pve.example.com/", "https://pve.example.com:443")]
    [InlineData("pve:443", "https://pve:443")]
    [InlineData("fd00::11", "https://[fd00::11]:8006")]
    [InlineData("https://[fd00::11]:8007/#v1", "https://[fd00::11]:8007")]
    public void An_address_is_parsed(string text, string expected)
    {
        var url = ProxmoxAddress.Parse(text)!.Url;

        Assert.Equal(expected, ProxmoxAddress.Format(url));
        Assert.Equal(new ProxmoxAddress(url, IsUrlWithoutPort: false), ProxmoxAddress.Parse(expected));
    }

    [Theory]
    [InlineData("")]
    [InlineData("http://pve:8006")]
    [InlineData("https://root@pve:8006")]
    [InlineData("https://pve/proxmox")]
    [InlineData("pve:65536")]
    public void An_invalid_address_is_refused(string text) => Assert.Null(ProxmoxAddress.Parse(text));

    [Theory]
    [InlineData("https://pve", new[] { 8006, 443 }, 8006)]
    [InlineData("https://pve", new[] { 443 }, 443)]
    [InlineData("https://pve", new int[0], 8006)]
    [InlineData("https://pve:443", new[] { 8006 }, 443)]
    [InlineData("pve", new[] { 443 }, 8006)]
    public async Task A_URL_without_a_port_falls_back_to_443(string text, int[] openPorts, int expected)
    {
        var url = await ProxmoxAddress.Parse(text)!.ResolveAsync(u => Task.FromResult(openPorts.Contains(u.Port)));

        Assert.Equal(expected, url.Port);
    }

    [Theory]
    [InlineData($"PVEAPIToken={Token}")]
    [InlineData($"'Authorization: PVEAPIToken={Token}'")]
    [InlineData($"\"{Token}\"")]
    [InlineData($"export TOKEN='{Token}'")]
    [InlineData($"root@pam!jarvis = \"{Secret}\"")]
    [InlineData($"root@pam!jarvis\n{Secret}")]
    [InlineData($"Token ID:\troot@pam!jarvis\r\nSecret:\t{Secret}\r\n")]
    [InlineData($"│ full-tokenid │ root@pam!jarvis │\n│ value │ {Secret} │")]
    [InlineData("{\"full-tokenid\":\"root@pam!jarvis\",\"value\":\"" + Secret + "\"}")]
    public void A_token_is_parsed(string text) => Assert.Equal(Token, ApiToken.Parse(text).Value);

    [Fact]
    public void An_apostrophe_in_a_user_name_is_kept()
    {
        var token = ApiToken.Parse($"'o'hara@ad!api'\n{Secret}").Value;
        Assert.Equal($"o'hara@ad!api={Secret}", token);
    }

    [Theory]
    [InlineData(" \n", "is empty")]
    [InlineData(Secret, "token ID is missing")]
    [InlineData("root@pam!jarvis", "secret is missing")]
    [InlineData($"{Token}\nroot@pam!old={Secret}", "more than one token")]
    public void A_token_error_names_the_cause_without_the_secret(string text, string cause)
    {
        var error = ApiToken.Parse(text).Error;
        Assert.Contains(cause, error, StringComparison.Ordinal);
        Assert.DoesNotContain(Secret, error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData($"sha256 Fingerprint={Fingerprint}\n")]
    [InlineData($"SHA256 Fingerprint={Fingerprint}")]
    [InlineData($"Fingerprint (SHA-256): {Fingerprint}")]
    [InlineData($" \"{Fingerprint}\"\r")]
    [InlineData("f00102030405060708090a0b0c0d0e0f 101112131415161718191a1b1c1d1e1f")]
    public void A_fingerprint_is_parsed_for_clusters_and_cameras(string text)
    {
        Assert.Equal(Fingerprint, new ChangeClusterRequest { Fingerprint = text }.Fingerprint);
        Assert.Null(PinnedCertificate.ValidateFingerprint(text));
    }

    [Fact]
    public void A_SHA1_fingerprint_is_refused_by_name() =>
        Assert.Contains(
            "is a SHA-1 fingerprint",
            CertificateFingerprint.GetError($"SHA1 Fingerprint={Fingerprint[..59]}"),
            StringComparison.Ordinal
        );

    [Fact]
    public void Settings_accept_the_same_forms()
    {
        using var folder = new TestFolder();
        var configuration = new ConfigurationBuilder()
            .AddInMemoryCollection(
                new Dictionary<string, string?>
                {
                    ["Clusters:0:Key"] = "lab",
                    ["Clusters:0:Endpoints:0"] = "10.0.0.11:8006/",
                    ["Clusters:0:Endpoints:1"] = "pve2:8006/api2/json",
                    ["Clusters:0:Endpoints:2"] = "https://pve3:8006/#v1:0:18",
                    ["Clusters:0:Endpoints:3"] = "https://proxy",
                    ["Clusters:0:Fingerprints:0"] = $"sha256 Fingerprint={Fingerprint}",
                    ["Clusters:0:TokenFile"] = folder.Save("token", $"\"PVEAPIToken={Token}\"\r\n"),
                }
            )
            .Build();

        Assert.Empty(new SettingsValidator(configuration, ServerAssemblies.All).GetErrors());
        var cluster = configuration.GetSection("Clusters:0").Get<ClusterOptions>()!;
        Assert.Equal(
            "https://10.0.0.11:8006/ https://pve2:8006/ https://pve3:8006/ https://proxy/",
            string.Join(' ', cluster.Endpoints)
        );
        Assert.Equal(Fingerprint, Assert.Single(cluster.Fingerprints));
        Assert.Equal("root@pam!jarvis", cluster.TokenId);
    }
}
