using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Server.Tests.Integrations.Clusters;

/// <summary>The shapes and texts are those of OpenZFS 2.1 through Proxmox's parser.</summary>
public sealed class ZfsHealthTests
{
    private const string ById = "/dev/disk/by-id/ata-LAB-HDD_";
    private const string Resilver =
        "resilver in progress since Fri Jan  1 22:49:00 2027 9G resilvered, 47.21% done, 01:02:03 to go";
    private static readonly DiskRow[] Disks = [Disk("sda", "AAAA"), Disk("sdb", "CCCC"), Disk("sdc", "DDDD")];

    [Fact]
    public void A_missing_disk_is_named_by_the_link_that_it_had()
    {
        var health = Evaluate("DEGRADED", Pool("tank", Group("mirror-0", Leaf("AAAA"), Missing("BBBB"))));

        Assert.Equal("DEGRADED: LAB-HDD, serial BBBB is missing or unreadable", health.State);
        Assert.EndsWith("no redundancy: the next failed disk can destroy it.", health.Cause, StringComparison.Ordinal);
        Assert.Equal(["zpool replace tank 1138 /dev/disk/by-id/NEW"], Commands(health));
    }

    [Fact]
    public void A_boot_disk_gets_its_partitions_and_boot_loader_from_the_healthy_one()
    {
        var pool = Pool("rpool", Group("mirror-0", Leaf("AAAA", 3), Missing("BBBB", 3)));
        DiskRow[] disks = [Disks[0], Disk("sdb", "NEWW") with { Used = null }];

        var health = ZfsHealth.Evaluate(new() { Name = "rpool", Health = "DEGRADED" }, pool, disks);

        Assert.Equal(
            [
                $"sgdisk {ById}AAAA -R /dev/disk/by-id/NEW",
                "sgdisk -G /dev/disk/by-id/NEW",
                "zpool replace -f rpool 1138 /dev/disk/by-id/NEW-part3",
                "proxmox-boot-tool format /dev/disk/by-id/NEW-part2",
                "proxmox-boot-tool init /dev/disk/by-id/NEW-part2",
            ],
            Commands(health)
        );
        Assert.Contains("serial NEWW) as unused", health.Steps[0].Text, StringComparison.Ordinal);
    }

    [Fact]
    public void A_command_has_the_full_path_of_a_disk_that_the_pool_lists_by_its_kernel_name()
    {
        var healthy = Leaf("AAAA", 3) with { Name = $"{Path.GetFileName(Disks[0].DevPath)}3" };
        var pool = Pool("rpool", Group("mirror-0", healthy, Missing("BBBB", 3)));

        var health = ZfsHealth.Evaluate(new() { Name = "rpool", Health = "DEGRADED" }, pool, Disks);

        Assert.Contains($"sgdisk {Disks[0].DevPath} -R /dev/disk/by-id/NEW", Commands(health));
    }

    [Fact]
    public void The_boot_steps_stay_while_the_new_boot_disk_is_resilvered()
    {
        var pool = Pool(
            "rpool",
            Group("mirror-0", Leaf("AAAA", 3), Group("replacing-1", Missing("BBBB", 3), Leaf("CCCC", 3)))
        );

        Assert.Equal(
            [$"proxmox-boot-tool format {ById}CCCC-part2", $"proxmox-boot-tool init {ById}CCCC-part2"],
            Commands(Evaluate("DEGRADED", pool with { Scan = Resilver }))
        );
    }

    [Fact]
    public void A_pool_is_lost_with_its_only_disk_even_if_that_already_has_too_many_errors()
    {
        var groups = ZfsLayout.Parse(Pool("tank", Leaf("AAAA") with { State = "DEGRADED" }), Disks);

        Assert.Single(new StorageLayout(Disks, [new("tank", groups)]).ListPoolsLostWith("/dev/sda"));
    }

    [Fact]
    public void A_resilver_is_followed_and_needs_no_command()
    {
        var pool = Pool("tank", Group("mirror-0", Leaf("AAAA"), Group("replacing-1", Missing("BBBB"), Leaf("CCCC"))));

        var health = Evaluate("DEGRADED", pool with { Scan = Resilver });

        Assert.Equal("DEGRADED, resilvering, over 40% done", health.State);
        Assert.Empty(Commands(health));
        Assert.Equal((47.21, "01:02:03"), (PoolScan.Parse(Resilver)!.Percent, PoolScan.Parse(Resilver)!.TimeLeft));
    }

    [Fact]
    public void A_suspended_pool_is_resumed_before_any_disk_is_replaced() =>
        Assert.Equal(
            ["zpool clear tank", "zpool scrub tank"],
            Commands(Evaluate("SUSPENDED", Pool("tank", Group("mirror-0", Leaf("AAAA"), Missing("BBBB")))))
        );

    [Fact]
    public void Each_kind_of_device_has_its_own_remedy()
    {
        var mirror = Group("mirror-0", Leaf("AAAA"), Leaf("CCCC"));
        var withCache = Pool("tank", mirror) with
        {
            Children = [Group("tank", mirror), Group("cache", Missing("BBBB"))],
        };
        var withSpare = Pool("tank", Group("mirror-0", Leaf("AAAA"), Group("spare-1", Missing("BBBB"), Leaf("CCCC"))));
        var offline = Pool("tank", Group("mirror-0", Leaf("AAAA"), Leaf("CCCC") with { State = "OFFLINE" }));

        Assert.Equal("zpool remove tank 1138", Commands(Evaluate("ONLINE", withCache))[0]);
        Assert.Equal("zpool detach tank 1138", Commands(Evaluate("DEGRADED", withSpare))[0]);
        Assert.Equal($"zpool online tank {ById}CCCC-part1", Commands(Evaluate("DEGRADED", offline))[0]);
    }

    [Fact]
    public void A_name_that_a_shell_would_interpret_is_not_put_into_a_command()
    {
        var pool = Pool("tank", Group("mirror-0", Leaf("AAAA"), Missing("BBBB") with { Name = "a;reboot" }));

        Assert.Equal(["zpool replace tank OLD /dev/disk/by-id/NEW"], Commands(Evaluate("DEGRADED", pool)));
    }

    [Fact]
    public void The_former_letter_of_a_missing_disk_does_not_name_the_disk_that_has_it_now()
    {
        var pool = Pool("tank", Group("mirror-0", Leaf("AAAA"), Missing("BBBB") with { Msg = "was /dev/sdb1" }));

        Assert.DoesNotContain("CCCC", Evaluate("DEGRADED", pool).Cause, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("mirror-0", 0, 2)]
    [InlineData("mirror-0", 1, 1)]
    [InlineData("raidz1-0", 0, 1)]
    [InlineData("raidz2-0", 1, 1)]
    [InlineData("raidz1-0", 2, -1)]
    public void Redundancy_is_what_the_weakest_group_has_left(string layout, int missing, int expected)
    {
        var leaves = Enumerable
            .Range(0, 3)
            .Select(index => index < missing ? Missing($"X00{index}") : Leaf($"Y00{index}"));

        Assert.Equal(
            expected,
            ZfsLayout.GetRedundancy(ZfsLayout.Parse(Pool("tank", Group(layout, [.. leaves])), Disks))
        );
    }

    [Fact]
    public void Kernel_names_become_disks_and_volumes()
    {
        const string Links = "../dm-7 /dev/mapper/pve-vm--101--disk--0\n../../zd16 /dev/zvol/tank/vm-100-disk-0\n";
        var names = new DeviceNames(Disks, NodeStorageProbe.ParseLinks(Links));

        Assert.Equal(
            "dm-7 (pve/vm-101-disk-0 of guest 101), zd16 (tank/vm-100-disk-0 of guest 100), sdb1 (LAB-HDD, serial CCCC), dm-70, sdz",
            names.Annotate("dm-7, zd16, sdb1, dm-70, sdz", vmid => $"guest {vmid}")
        );
        Assert.Equal(101, names.FindGuest("Aborting journal on device dm-7-8."));
    }

    private static ComponentHealth Evaluate(string health, ZfsPoolDetail pool) =>
        ZfsHealth.Evaluate(new() { Name = pool.Name, Health = health }, pool, Disks);

    private static List<string> Commands(ComponentHealth health) =>
        [.. health.Steps.Select(step => step.Command).OfType<string>()];

    private static ZfsPoolDetail Pool(string name, params ZfsDevice[] groups) =>
        new()
        {
            Name = name,
            Errors = "No known data errors",
            Children = [Group(name, groups)],
        };

    private static ZfsDevice Group(string name, params ZfsDevice[] children) =>
        new() { Name = name, Children = children };

    private static ZfsDevice Leaf(string serial, int partition = 1) =>
        new() { Name = $"{ById}{serial}-part{partition}", State = "ONLINE" };

    private static ZfsDevice Missing(string serial, int partition = 1) =>
        new()
        {
            Name = "1138",
            State = "UNAVAIL",
            Msg = $"was {ById}{serial}-part{partition}",
        };

    private static DiskRow Disk(string name, string serial) =>
        new()
        {
            DevPath = $"/dev/{name}",
            Model = "LAB-HDD",
            Serial = serial,
            ById = $"{ById}{serial}",
            Size = 1L << 40,
            Used = "ZFS",
        };
}
