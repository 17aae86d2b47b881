using System.Net;
using System.Text.Json;

namespace Jarvis.Server.Tests.Operations.Guests;

public sealed class InstallMediaTests
{
    private const string Image = "debian-13.2.0-amd64-netinst.iso";

    [Fact]
    [CoversTools("delete_install_media")]
    public async Task ISO_is_deleted_only_from_the_specified_node()
    {
        await using var rig = await ToolRig.StartAsync();
        var guestStates = await rig.GetGuestStatesAsync();
        var before = await ListVolumesAsync(rig, "pve2");
        var args = new
        {
            storage = "local",
            file = Image,
            node = "pve2",
        };
        var plan = (await rig.PreviewAsync("delete_install_media", args)).Answer.GetProperty("plan");
        Assert.Equal($"Delete {Image} from local.", plan.GetProperty("summary").GetString());
        Assert.Equal(before, await ListVolumesAsync(rig, "pve2"));

        await rig.RunAsync("delete_install_media", args, confirmed: true);

        Assert.Equal(
            before.Where(f => !f.EndsWith(Image, StringComparison.Ordinal)),
            await ListVolumesAsync(rig, "pve2")
        );
        Assert.Equal(before, await ListVolumesAsync(rig, "pve1"));
        Assert.Equal(guestStates, await rig.GetGuestStatesAsync());
    }

    [Fact]
    public async Task Guest_disks_and_backups_cannot_be_deleted_as_install_media()
    {
        await using var rig = await ToolRig.StartAsync();
        var disk = (await rig.GetFromProxmoxAsync("/nodes/pve3/storage/nfs/content?content=rootdir"))
            .EnumerateArray()
            .First()
            .GetProperty("volid")
            .GetString()!;
        var backup = (await rig.GetFromProxmoxAsync("/nodes/pve3/storage/nfs/content?content=backup"))
            .EnumerateArray()
            .First()
            .GetProperty("volid")
            .GetString()!;
        foreach (var file in new[] { disk["nfs:".Length..], disk.Split('/')[^1], backup.Split('/')[^1], "../" + Image })
        {
            await rig.AssertDeniedAsync(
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

    private static async Task<IReadOnlyList<string>> ListVolumesAsync(ToolRig rig, string node) =>
        [
            .. (await rig.GetFromProxmoxAsync($"/nodes/{node}/storage/local/content"))
                .EnumerateArray()
                .Select(v => v.GetProperty("volid").GetString()!)
                .Order(StringComparer.Ordinal),
        ];
}
