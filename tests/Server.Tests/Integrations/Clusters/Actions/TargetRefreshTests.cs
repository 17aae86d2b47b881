using Jarvis.Integrations.Clusters;
using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Integrations.Clusters;

public sealed class TargetRefreshTests
{
    private const long GiB = 1L << 30;

    [Fact]
    public async Task The_cluster_view_shows_every_kind_of_change_as_soon_as_the_action_has_finished()
    {
        await using var rig = await ToolRig.StartAsync();
        var cluster = rig.Cluster.Clusters.Only!;

        await rig.RunAsync(
            "update_guest",
            new
            {
                guest = 106,
                name = "share",
                cores = 3,
                memory_mib = 3072,
            },
            confirmed: true
        );
        var changed = cluster.Current.Guest(106)!;
        Assert.Equal("share", changed.Name);
        Assert.Equal(3, changed.MaxCpu);
        Assert.Equal(3 * GiB, changed.MaxMemory);

        await rig.RunAsync(
            "resize_disk",
            new
            {
                guest = 106,
                disk = "rootfs",
                add_gib = 5,
            },
            confirmed: true
        );
        Assert.Equal(25 * GiB, cluster.Current.Guest(106)!.MaxDisk);

        await rig.RunAsync(
            "clone_guest",
            new
            {
                guest = 106,
                name = "copy",
                new_vmid = 140,
            },
            confirmed: true
        );
        var copy = cluster.Current.Guest(140)!;
        Assert.Equal(("copy", GuestStatus.Stopped), (copy.Name, copy.Status));
        // The copy takes several GiB, while the storage's steady growth is a few MiB a minute.
        var used = (await rig.GetFromProxmoxAsync("/nodes/pve3/storage/nfs/status")).GetProperty("used").GetInt64();
        Assert.InRange(cluster.Current.Storage("nfs")!.Used!.Value, used - (GiB / 4), used + (GiB / 4));

        await rig.RunAsync("migrate_guest", new { guest = 140, target_node = "pve1" }, confirmed: true);
        Assert.Equal("pve1", cluster.Current.Guest(140)!.Node);
    }
}
