using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Guests;
using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Server.Tests.Operations.Guests;

public sealed class MigrationRulesTests
{
    private const long GiB = 1L << 30;

    [Theory]
    [InlineData("{}", null)]
    [InlineData("""{"unavailable_storages":[]}""", null)]
    [InlineData("""{"unavailable_storages":["tank"]}""", "storage tank is not available there")]
    [InlineData("""{"unavailable-resources":["hostpci0"]}""", "the mapped device hostpci0 is not available there")]
    [InlineData(
        """{"blocking-ha-resources":[{"sid":"vm:7","cause":"resource-affinity"}]}""",
        "an HA rule forbids it (resource-affinity of vm:7)"
    )]
    [InlineData("""{"future-reason":["x"]}""", "future-reason: x")]
    public void Only_a_node_with_a_reason_is_refused(string reasons, string? expected)
    {
        var nodes = JsonElement.Parse($$"""{"pve2":{{reasons}}}""");

        Assert.Equal(expected, MigrationRules.DescribeObstacles(new() { NotAllowedNodes = nodes }, "pve2"));
        Assert.Equal(expected, MigrationRules.DescribeObstacles(new() { NotAllowedContainerNodes = nodes }, "pve2"));
    }

    [Theory]
    [InlineData(false, null)]
    [InlineData(true, "it uses devices of its node (usb0)")]
    public void A_mapped_device_blocks_only_a_live_migration(bool running, string? expected)
    {
        var check = new MigrationCheck
        {
            Running = running,
            LocalResources = ["usb0"],
            MappedResources = ["usb0"],
        };

        Assert.Equal(expected, MigrationRules.DescribeObstacles(check, "pve2"));
    }

    [Theory]
    [InlineData("local-zfs:base-900-disk-0/vm-101-disk-0", true)]
    [InlineData("local-zfs:basevol-900-disk-0/subvol-101-disk-0", true)]
    [InlineData("local:900/base-900-disk-0.qcow2/101/vm-101-disk-0.qcow2", true)]
    [InlineData("local:900/base-900-disk-0.qcow2", false)]
    [InlineData("local-lvm:vm-101-disk-0", false)]
    public void A_linked_clone_is_recognized_by_its_volume_ID(string source, bool expected) =>
        Assert.Equal(expected, new GuestVolume("scsi0", PropertyString.Parse(source, "volume")).IsLinkedClone);

    [Fact]
    public async Task Host_paths_migrate_only_when_shared_and_are_never_cloned()
    {
        await using var rig = await ToolRig.StartAsync();
        rig.ConfigureAsRoot(106, ("mp0", "/srv/films,mp=/films,shared=1"));
        rig.ConfigureAsRoot(105, ("scsi5", "/dev/disk/by-path/pci-0:1,shared=1"));
        foreach (var guest in new[] { 104, 105, 106 })
        {
            Assert.Contains(
                "from pve3 to pve1",
                await rig.PlanTextAsync("migrate_guest", new { guest, target_node = "pve1" }),
                StringComparison.Ordinal
            );
        }

        await rig.AssertRefusedAsync(
            "clone_guest",
            new { guest = 106, name = "copy" },
            "mp0 is the host path /srv/films"
        );

        rig.ConfigureAsRoot(106, ("mp0", "/srv/films,mp=/films"));
        rig.ConfigureAsRoot(105, ("scsi5", "/dev/disk/by-path/pci-0:1"));
        await rig.PutToProxmoxAsync("/nodes/pve1/qemu/100/config", ("ide2", "cdrom,media=cdrom"));
        await rig.AssertRefusedAsync(
            "migrate_guest",
            new { guest = 106, target_node = "pve1" },
            "mp0 is the host path"
        );
        await rig.AssertRefusedAsync(
            "migrate_guest",
            new { guest = 105, target_node = "pve1" },
            "scsi5 is the host path"
        );
        await rig.AssertRefusedAsync("migrate_guest", new { guest = 100, target_node = "pve2" }, "physical CD drive");
        Assert.Contains(
            "(106) will stay on pve3. Cannot migrate files (106)",
            await rig.PlanTextAsync("evacuate_node", new { node = "pve3" }),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Snapshots_on_LVM_thin_block_stopped_VMs_and_containers_too()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.RunInProxmoxAsync("/nodes/pve3/qemu/105/snapshot", ("snapname", "one"));
        await rig.RunInProxmoxAsync("/nodes/pve2/lxc/103/snapshot", ("snapname", "one"));

        foreach (var guest in new[] { 102, 103, 105 })
        {
            await rig.AssertRefusedAsync(
                "migrate_guest",
                new { guest, target_node = "pve1" },
                "on local-lvm (lvmthin), which Proxmox cannot copy to another node. Delete the snapshot first."
            );
        }
    }

    [Fact]
    public async Task The_ZFS_cache_of_the_target_counts_as_available_memory()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.FaultAsync("guest-load", "104", ("memory", "40"));
        await rig.FaultAsync("node-load", "pve1", ("memory", "98"), ("arc", "9"));
        await rig.FaultAsync("node-load", "pve2", ("memory", "98"));
        await rig.AdvanceOneMinuteAsync();

        // Only pve1 has an ARC.
        await rig.AssertRefusedAsync(
            "migrate_guest",
            new { guest = 104, target_node = "pve2" },
            "of memory, and pve2 has"
        );
        Assert.Contains(
            "Migrate ci (104) from pve3 to pve1",
            await rig.PlanTextAsync("migrate_guest", new { guest = 104, target_node = "pve1" }),
            StringComparison.Ordinal
        );
        Assert.StartsWith(
            "Migrate 3 guests",
            await rig.PlanTextAsync("evacuate_node", new { node = "pve3" }),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task An_evacuation_warns_when_its_guests_together_need_the_ZFS_cache()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.FaultAsync("node-load", "pve1", ("memory", "99.9"), ("arc", "40"));
        await rig.FaultAsync("node-load", "pve2", ("memory", "99.9"));
        await rig.AdvanceOneMinuteAsync();

        var plan = await rig.PlanTextAsync("evacuate_node", new { node = "pve3" });

        Assert.Contains("They fit only if its ZFS cache (ARC) frees enough.", plan, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(20, true, 10, 24, false)]
    [InlineData(null, false, 10, 4, false)]
    [InlineData(null, true, 50, 14, true)]
    [InlineData(null, true, 10, 36, true)]
    public void An_unknown_ZFS_cache_is_estimated(int? arc, bool usesZfs, int guests, int expected, bool isEstimate)
    {
        var node = new NodeView
        {
            Name = "pve1",
            Status = NodeStatus.Online,
            Memory = 60 * GiB,
            MaxMemory = 64 * GiB,
            ObservedAt = DateTimeOffset.UnixEpoch,
        };

        Assert.Equal(
            new MemoryHeadroom(expected * GiB, isEstimate) { Free = 4 * GiB },
            MemoryHeadroom.Calculate(node, arc * GiB, usesZfs, guests * GiB)
        );
    }
}
