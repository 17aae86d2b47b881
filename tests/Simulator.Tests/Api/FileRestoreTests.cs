using System.Text;

namespace Jarvis.Simulator.Tests.Api;

public sealed class FileRestoreTests
{
    [Fact]
    public async Task Listings_match_the_schema_and_a_failed_download_is_an_empty_success()
    {
        await using var rig = await Rig.StartAsync(scenario: "homelab");
        var volume = rig.Host.Cluster.Storages["pbs"].Volumes.First(v => v.VmId == 101).VolId;

        var listing = await GetAsync(rig, "pbs", "list", volume, "root.pxar.didx/etc");
        Assert.Empty(
            new ResponseSchemas().Validate("GET /nodes/{node}/storage/{storage}/file-restore/list", listing.Data)
        );
        Assert.Equal(7, listing.FindRow("text", "hostname").GetProperty("size").GetInt32());

        Assert.Equal("pihole\n", (await GetAsync(rig, "pbs", "download", volume, "root.pxar.didx/etc/hostname")).Text);
        var missing = await GetAsync(rig, "pbs", "download", volume, "root.pxar.didx/nothing");
        Assert.Equal((200, ""), (missing.Status, missing.Text));
        Assert.Equal(400, (await GetAsync(rig, "local", "list", "backup/vzdump-lxc-101.tar.zst", "/")).Status);
    }

    private static Task<Reply> GetAsync(Rig rig, string storage, string action, string volume, string path) =>
        rig.GetAsync(
            $"/nodes/atlas/storage/{storage}/file-restore/{action}?volume={Uri.EscapeDataString(volume)}"
                + $"&filepath={Uri.EscapeDataString(Convert.ToBase64String(Encoding.UTF8.GetBytes(path)))}"
        );
}
