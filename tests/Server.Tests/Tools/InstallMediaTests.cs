using System.Net;
using System.Text.Json;

namespace Jarvis.Server.Tests.Tools;

public sealed class InstallMediaTests
{
    private const string Image = "debian-13.2.0-amd64-netinst.iso";

    [Fact]
    [Drives("delete_install_media")]
    public async Task An_iso_file_is_removed_from_the_one_node_and_nothing_else()
    {
        await using var rig = await ToolRig.StartAsync();
        var world = await rig.WorldAsync();
        var before = await FilesAsync(rig, "pve2");
        var args = new
        {
            storage = "local",
            file = Image,
            node = "pve2",
        };
        var plan = (await rig.CallAsync("delete_install_media", args, dryRun: true)).Answer.GetProperty("plan");
        Assert.Equal($"{Image} is removed from local.", plan.GetProperty("summary").GetString());
        Assert.Equal(before, await FilesAsync(rig, "pve2"));

        await rig.DoAsync("delete_install_media", args, confirmed: true);

        Assert.Equal(before.Where(f => !f.EndsWith(Image, StringComparison.Ordinal)), await FilesAsync(rig, "pve2"));
        Assert.Equal(before, await FilesAsync(rig, "pve1"));
        Assert.Equal(world, await rig.WorldAsync());
    }

    [Fact]
    public async Task What_a_guest_needs_is_never_taken_for_something_to_install_from()
    {
        await using var rig = await ToolRig.StartAsync();
        var disk = (await rig.ProxmoxAsync("/nodes/pve3/storage/nfs/content?content=rootdir"))
            .EnumerateArray()
            .First()
            .GetProperty("volid")
            .GetString()!;
        var backup = (await rig.ProxmoxAsync("/nodes/pve3/storage/nfs/content?content=backup"))
            .EnumerateArray()
            .First()
            .GetProperty("volid")
            .GetString()!;
        foreach (var file in new[] { disk["nfs:".Length..], disk.Split('/')[^1], backup.Split('/')[^1], "../" + Image })
        {
            await rig.RefusedAsync(
                HttpStatusCode.Conflict,
                "DENY_STATE",
                JsonSerializer.Serialize(
                    new
                    {
                        tool = "delete_install_media",
                        args = new { storage = "nfs", file },
                        confirmed = true,
                    }
                )
            );
        }
    }

    private static async Task<IReadOnlyList<string>> FilesAsync(ToolRig rig, string node) =>
        [
            .. (await rig.ProxmoxAsync($"/nodes/{node}/storage/local/content"))
                .EnumerateArray()
                .Select(v => v.GetProperty("volid").GetString()!)
                .Order(StringComparer.Ordinal),
        ];
}
