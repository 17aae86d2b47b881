using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Guests;
using Jarvis.Operations.Storages;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Operations.Storages;

public sealed class StorageUsageTests
{
    [Fact]
    [CoversTools("get_storage_usage")]
    public async Task A_storage_lists_its_uses_largest_first_with_advice_that_fits()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.PutToProxmoxAsync("/nodes/pve3/qemu/105/config", ("scsi4", "local-lvm:3"));
        await rig.PutToProxmoxAsync("/nodes/pve3/qemu/105/config", ("delete", "scsi4"));
        await rig.RunInProxmoxAsync("/nodes/pve3/qemu/105/snapshot", ("snapname", "manual"));
        var cluster = rig.Cluster.Clusters.Only!;
        var snapshots = rig.Cluster.Server.Services.GetRequiredService<SafetySnapshotService>();
        Assert.True(
            await rig.WithClockAsync(
                snapshots.TryCreateAsync(cluster, cluster.Current.Guest(105)!, "safety", "Test", ToolRig.Cancellation)
            )
        );

        var disks = await ReadAsync(rig, "local-lvm");

        Assert.Equal(disks.Items.OrderByDescending(use => use.SizeBytes), disks.Items);
        Assert.Contains(disks.Items, use =>
            use is { Kind: StorageUseKind.Disk, Description: "scsi0 of ci (104)", SizeBytes: > 0 }
        );
        Assert.Contains(disks.Items, use => use is { Kind: StorageUseKind.UnusedDisk, Vmid: 105 });
        Assert.Equal(
            [("manual", false), ("safety", true)],
            disks
                .Items.Where(use => use is { Kind: StorageUseKind.Snapshot, Vmid: 105 })
                .Select(use => (use.Name, use.CreatedByJarvis))
        );
        Assert.DoesNotContain(disks.Advice, text => text.Contains("backup", StringComparison.OrdinalIgnoreCase));

        var share = await ReadAsync(rig, "nfs");
        Assert.Contains(share.Items, use => use is { Kind: StorageUseKind.Backups, Vmid: 101 });
        Assert.Contains(share.Advice, text => text.Contains("retention", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(100, true)]
    [InlineData(3000, false)]
    public void Space_that_no_listed_volume_explains_is_pointed_out(long listed, bool expected)
    {
        var usage = new StorageUsage
        {
            Cluster = "lab",
            Storage = "pve1/local-lvm",
            UsedBytes = 4000,
            Items = [new(StorageUseKind.Disk, "rootfs of web (101)") { SizeBytes = listed }],
            Advice = [],
            Notes = [],
        };

        Assert.Equal(expected, usage.DescribeUnlisted() is not null);
    }

    [Fact]
    public async Task Saved_RAM_belongs_to_its_snapshot_and_a_disk_without_a_guest_is_orphaned()
    {
        await using var rig = await ToolRig.StartAsync();
        var classifier = new StorageUseClassifier(
            rig.Cluster.Clusters.Only!.Current,
            new Dictionary<int, VolumeOwner>
            {
                [104] = new([], [new() { Name = "a", SnapTime = 1 }, new() { Name = "current" }]),
            },
            new HashSet<string> { "nfs:999/vm-999-disk-0.raw" },
            new HashSet<(int, string, long)> { (104, "a", 2) },
            new(IsThin: false)
        );

        var uses = classifier.Classify([
            new()
            {
                VolId = "nfs:104/vm-104-state-a.raw",
                Content = "images",
                VmId = 104,
                Size = 90,
                Used = 5,
            },
            new()
            {
                VolId = "nfs:999/vm-999-disk-0.raw",
                Content = "images",
                VmId = 999,
                Size = 9,
            },
            new()
            {
                VolId = "nfs:iso/a.iso",
                Content = "iso",
                Size = 7,
            },
        ]);

        Assert.Equal(
            ["OrphanedDisk nfs:999/vm-999-disk-0.raw 9", "InstallMedia a.iso 7", "Snapshot a of ci (104) 5"],
            uses.Select(use => $"{use.Kind} {use.Description} {use.SizeBytes}")
        );
        // A snapshot with the name of one of Jarvis's, but another time, was created by a user.
        Assert.DoesNotContain(uses, use => use.CreatedByJarvis);
    }

    [Theory]
    [InlineData("zfspool", null, false)]
    [InlineData("rbd", null, false)]
    [InlineData("nfs", "images,iso", false)]
    [InlineData("nfs", "backup", true)]
    [InlineData("pbs", null, true)]
    public void Only_a_storage_for_backups_gets_advice_about_them(string type, string? content, bool expected) =>
        Assert.Equal(
            expected,
            StorageAdvice.ForContent(type, content?.Split(',')).Contains("backup", StringComparison.Ordinal)
        );

    private static async Task<StorageUsage> ReadAsync(ToolRig rig, string storage) =>
        (await rig.ReadAsync("get_storage_usage", new { storage, node = "pve3" })).Deserialize(
            StorageUsageJson.Default.StorageUsage
        )!;
}
