using Jarvis.Server.Tests.Maintenance.Backups;

namespace Jarvis.Server.Tests.Operations.Guests;

public sealed class UnusedDiskTests
{
    private const string Tool = "delete_unused_disk";
    private const string Volume = "local-lvm:vm-105-disk-1";

    [Fact]
    [CoversTools(Tool)]
    public async Task An_attached_shared_or_protected_disk_is_not_deleted()
    {
        await using var rig = await DeletionRig.StartAsync();
        var unused = new { guest = 105, disk = "unused0" };
        await rig.RunAsync(
            "add_disk",
            new
            {
                guest = 105,
                size_gib = 1,
                storage = "local-lvm",
            },
            confirmed: true
        );
        await AssertRefusedAsync(new { guest = 105, disk = "virtio0" }, "has no unused disk virtio0");
        await rig.RunAsync("detach_disk", new { guest = 105, disk = "scsi1" }, confirmed: true);
        await rig.PutToProxmoxAsync("/nodes/pve3/qemu/104/config", ("scsi5", Volume));
        await AssertRefusedAsync(unused, "ci (104) also has its volume");
        await rig.PutToProxmoxAsync("/nodes/pve3/qemu/105/config", ("protection", "1"));
        await AssertRefusedAsync(unused, "its Protection option is on");

        async Task AssertRefusedAsync(object arguments, string reason) =>
            Assert.Contains(reason, (await rig.CallAsync(Tool, arguments)).Answer.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_disk_that_Jarvis_has_added_can_be_removed_with_its_volume()
    {
        await using var rig = await DeletionRig.StartAsync();
        await rig.RunAsync(
            "add_disk",
            new
            {
                guest = 105,
                size_gib = 1,
                storage = "local-lvm",
            },
            confirmed: true
        );
        await rig.RunAsync("detach_disk", new { guest = 105, disk = "scsi1" }, confirmed: true);

        var result = await rig.RunApprovedAsync(new { guest = 105, disk = "unused0" }, Tool);

        Assert.Equal(Volume, result.GetProperty("volume").GetString());
        var volumes = await rig.GetFromProxmoxAsync("/nodes/pve3/storage/local-lvm/content");
        Assert.DoesNotContain(Volume, volumes.ToString(), StringComparison.Ordinal);
        Assert.Contains("vm-105-disk-0", volumes.ToString(), StringComparison.Ordinal);
    }
}
