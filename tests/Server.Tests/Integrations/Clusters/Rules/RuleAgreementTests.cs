using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Integrations.Clusters;

/// <summary>Features that answer the same question give the same answer.</summary>
[WithWorkers(WorkerGroups.Backups)]
public sealed class RuleAgreementTests
{
    private const double GiB = 1L << 30;

    [Theory]
    [InlineData("scsi0", "a:vm-1-disk-0", "disk data backup")]
    [InlineData("scsi1", "file=a:vm-1-disk-1,backup=no", "disk data")]
    [InlineData("efidisk0", "a:vm-1-disk-2", "disk backup")]
    [InlineData("tpmstate0", "a:vm-1-disk-3", "disk backup")]
    [InlineData("ide2", "a:vm-1-cloudinit,media=cdrom", "")]
    [InlineData("ide2", "a:iso/a.iso,media=cdrom", "")]
    [InlineData("ide2", "cdrom,media=cdrom", "bound")]
    [InlineData("unused0", "a:vm-1-disk-4", "")]
    [InlineData("scsi2", "/dev/disk/by-path/pci-0:1", "disk data backup bound")]
    [InlineData("scsi2", "/dev/sdb,shared=on,backup=0", "disk data")]
    [InlineData("rootfs", "a:subvol-1-disk-0", "disk data backup")]
    [InlineData("mp0", "a:subvol-1-disk-1,mp=/a", "disk data")]
    [InlineData("mp0", "a:subvol-1-disk-1,mp=/a,backup=1", "disk data backup")]
    [InlineData("mp0", "/tank,mp=/a,backup=1", "disk data bound")]
    public void Each_kind_of_volume_is_classified(string slot, string value, string expected)
    {
        var volume = Assert.Single(
            GuestVolume.From(
                new Dictionary<string, string>
                {
                    [slot] = value,
                    ["scsihw"] = "lsi",
                    ["virtiofs0"] = "share",
                }
            )
        );
        (bool Applies, string Name)[] traits =
        [
            (volume.IsDisk, "disk"),
            (volume.IsDataDisk, "data"),
            (volume.IsBackedUp, "backup"),
            (volume.IsBoundToNode, "bound"),
        ];

        Assert.Equal(expected, string.Join(' ', traits.Where(t => t.Applies).Select(t => t.Name)));
    }

    [Theory]
    [InlineData("40", true)]
    [InlineData("0", false)]
    public async Task Every_feature_counts_the_ZFS_cache_as_available_memory(string arcPercent, bool fits)
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.FaultAsync("node-load", "pve1", ("memory", "99.9"), ("arc", arcPercent));
        var cluster = rig.Cluster.Clusters.Only!;
        await rig.Cluster.WaitForViewAsync(cluster, v =>
            v.Nodes[0] is { ArcSize: not null } n
            && n.Memory > n.MaxMemory * 0.99
            && (n.ArcSize > n.MaxMemory * 0.39) == fits
        );
        var expected = cluster.Current.Node("pve1")!.AvailableMemory()!.Value / GiB;

        var placement = FindNode(
            (await rig.ReadAsync("find_guest_placement", new { memory_mib = 4096 })).GetProperty("items")
        );
        JsonElement[] rows =
        [
            placement,
            FindNode((await rig.ReadAsync("get_capacity")).GetProperty("nodes")),
            FindNode((await rig.ReadAsync("get_cluster_resources", new { type = "node" })).GetProperty("items")),
        ];
        Assert.All(rows, row => Assert.Equal(expected, row.GetProperty("availableMemoryBytes").GetInt64() / GiB, 0.5));
        Assert.Equal(fits, placement.GetProperty("fits").GetBoolean());
        Assert.Equal(fits, await IsOfferedAsync(rig, "migrate_guest", new { guest = 104, target_node = "pve1" }));
        Assert.Equal(fits, await IsOfferedAsync(rig, "test_restore", new { guest = 100 }));
        var creation = await rig.PlanTextAsync(
            "create_container",
            new
            {
                node = "pve1",
                name = "new",
                template = "local:vztmpl/debian-13-standard_13.1-2_amd64.tar.zst",
                memory_mib = 4096,
            }
        );
        Assert.Equal(fits, !creation.Contains("pve1 has only", StringComparison.Ordinal));
    }

    private static JsonElement FindNode(JsonElement rows) =>
        rows.EnumerateArray().Single(row => row.GetProperty("node").GetString() == "pve1");

    private static async Task<bool> IsOfferedAsync(ToolRig rig, string tool, object args)
    {
        var (_, answer) = await rig.PreviewAsync(tool, args);
        var isOffered = !answer.GetProperty("verdict").GetString()!.StartsWith("DENY", StringComparison.Ordinal);
        Assert.True(isOffered || answer.ToString().Contains("of memory", StringComparison.Ordinal), answer.ToString());
        return isOffered;
    }
}
