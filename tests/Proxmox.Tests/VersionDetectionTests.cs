namespace Jarvis.Proxmox.Tests;

public sealed class VersionDetectionTests
{
    private const string ExtJs = """<script src="/pve2/ext6/ext-all.js?ver=7.0.0"></script>""";

    [Theory]
    [InlineData("""<script src="/pve2/js/pvemanagerlib.js?ver=7.4-20"></script>""", 0, "7.4-20")]
    [InlineData("""<script src="/pve2/js/pvemanagerlib.js?ver=9.0.0~11"></script>""", 0, "9.0.0")]
    [InlineData("""<script src="/pve2/js/pvemanagerlib.js?ver=8.4.21"></script>""", 65_536, "8.4.21")]
    [InlineData("""<script src="/pve2/js/pvemanagerlib.js?ver=8.4.21"></script>""", 300_000, null)]
    [InlineData("<h1>Sign in to the proxy</h1>", 0, null)]
    public async Task The_version_comes_from_the_manager_script_of_the_login_page(
        string tag,
        int bannerLength,
        string? expected
    )
    {
        await using var server = ScriptedServer.Responding(ExtJs + new string('x', bannerLength) + tag);

        var version = await ProxmoxClient.DetectVersionAsync(
            server.Address,
            server.Fingerprint,
            TestTimeout.Hang,
            TestContext.Current.CancellationToken
        );

        Assert.Equal(expected, version);
        Assert.DoesNotContain("Authorization", Assert.Single(server.Requests).Headers.Keys);
    }
}
