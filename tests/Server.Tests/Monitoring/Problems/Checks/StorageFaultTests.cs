using System.Text.Json;
using Jarvis.Monitoring.Problems;
using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Monitoring.Problems;

[WithWorkers(WorkerGroups.Assistant)]
public sealed class StorageFaultTests
{
    private static readonly (string, string) OnPve1 = ("node", "pve1");

    [Fact]
    public async Task The_guests_of_a_full_thin_pool_stay_a_problem_until_they_are_restarted()
    {
        await using var lab = await CheckHarness.StartAsync();
        var fault = await lab.FaultAsync(
            "disk-fill",
            "local-lvm",
            OnPve1,
            ("to-percent", "100"),
            ("gib-per-hour", "5000")
        );
        await lab.AdvanceAsync(CheckHarness.ListCycle);
        var whileFull = await FindAsync();
        await lab.Simulator.RemoveFaultAsync(fault, CheckHarness.Cancellation);
        await lab.FaultAsync("disk-fill", "local-lvm", OnPve1, ("to-percent", "50"));
        lab.Simulator.Cluster.Read(cluster => cluster.Storages["local-lvm"].FillBytes = 0);
        await lab.AdvanceAsync(TimeSpan.FromMinutes(1));
        var afterwards = await FindAsync();
        await lab.Tools.RunAsync("restart_container", new { guest = 101 }, confirmed: true);
        await lab.AdvanceAsync(TimeSpan.FromMinutes(1));

        Assert.Equal(["storage/pve1/local-lvm < storage-full", "guest/101 < storage-full"], whileFull);
        Assert.Equal(["storage/pve1/local-lvm < ", "guest/101 < write-errors"], afterwards);
        Assert.Empty(await FindAsync());

        async Task<List<string>> FindAsync() =>
            [
                .. (await lab.RunRoutineAsync())
                    .Where(c => c.Kind is AlertKinds.WriteErrors)
                    .Select(c => $"{c.Target} < {c.Parent?.Kind}"),
            ];
    }

    [Fact]
    public async Task A_reserved_zfs_pool_is_one_problem_and_resizes_no_container()
    {
        await using var lab = await CheckHarness.StartAsync();
        lab.Tools.AccessGuest(101, guest => guest.Config["rootfs"] = "tank:subvol-101-disk-0,size=4G");
        await lab.AdvanceAsync(CheckHarness.ListCycle);
        var resizes = lab.Cluster.Current.Guest(101)!.DiskResizes;
        await lab.FaultAsync(
            "disk-fill",
            "tank",
            OnPve1,
            ("to-percent", "100"),
            ("gib-per-hour", "5000"),
            ("reserved", "1")
        );
        await lab.AdvanceAsync(CheckHarness.ListCycle);

        var disk = Assert.Single(lab.EvaluateThresholds(), c => c.Kind is AlertKinds.Disk);
        var usage = await lab.Tools.ReadAsync("get_storage_usage", new { storage = "tank", node = "pve1" });

        Assert.Equal((AlertKinds.StorageFull, "storage/pve1/tank"), disk.Parent);
        Assert.Equal(resizes, lab.Cluster.Current.Guest(101)!.DiskResizes);
        Assert.Equal(
            (1500L << 30, 2100L << 30),
            (usage.GetProperty("writtenBytes").GetInt64(), usage.GetProperty("reservedBytes").GetInt64())
        );
        Assert.Contains("refreservation=none", usage.GetProperty("advice")[0].GetString(), StringComparison.Ordinal);
        Assert.DoesNotContain("fstrim", usage.GetProperty("advice").ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_errors_of_the_disk_that_an_alert_names_are_not_reported_twice()
    {
        await using var lab = await CheckHarness.StartAsync();
        await lab.FaultAsync("zfs-degraded", "pve1", ("pool", "tank"));
        var facts = Assert
            .Single(await lab.RunRoutineAsync(), c => c.Kind is AlertKinds.PoolHealth)
            .GetFacts<ComponentFacts>()!;
        var failed = facts.Components[0].Devices![0];

        Assert.True(facts.IsAbout($"zio pool=tank vdev=/dev/disk/by-id/{failed} error=5"));
        Assert.True(facts.IsAbout("WARNING: Pool 'tank' has encountered an uncorrectable I/O failure"));
        Assert.False(facts.IsAbout("I/O error, dev sdd, sector 2"));
    }

    [Fact]
    [CoversTools("get_storage_pool")]
    public async Task A_pool_is_shown_as_it_is_built()
    {
        await using var lab = await CheckHarness.StartAsync();
        await lab.FaultAsync("thin-metadata", "local-lvm", ("node", "pve2"));
        var mirror = await lab.Tools.ReadAsync("get_storage_pool", new { storage = "tank", node = "pve1" });
        var thin = await lab.Tools.ReadAsync("get_storage_pool", new { storage = "local-lvm", node = "pve2" });

        Assert.Equal(
            (1, "mirror-0"),
            (
                mirror.GetProperty("redundancy").GetInt32(),
                mirror.GetProperty("groups")[0].GetProperty("name").GetString()
            )
        );
        Assert.Equal(["/dev/sda", "/dev/sdb"], ListDisks(mirror));
        Assert.Equal(
            ("pve/data", 93),
            (thin.GetProperty("name").GetString(), thin.GetProperty("metadataPercent").GetDouble())
        );
        Assert.Equal(["/dev/nvme0n1"], ListDisks(thin));

        static IEnumerable<string?> ListDisks(JsonElement pool) =>
            pool.GetProperty("groups")[0]
                .GetProperty("devices")
                .EnumerateArray()
                .Select(d => d.GetProperty("disk").GetString());
    }

    [Fact]
    public async Task The_chat_says_whether_a_disk_is_dying_and_what_would_be_lost()
    {
        await using var lab = await CheckHarness.StartAsync();
        await lab.FaultAsync("smart-fail", "pve2", ("disk", "/dev/nvme0n1"));

        var answer = await lab.ChatAsync("is the disk of pve2 dying, and what would I lose?");

        Assert.Contains(", 1 failing", answer, StringComparison.Ordinal);
        Assert.Matches("- /dev/nvme0n1: .*SMART failed", answer);
        Assert.Contains("with disks of db (102), cache (103)", answer, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_disk_that_passes_smart_but_has_errors_in_its_pool_is_not_called_healthy()
    {
        await using var lab = await CheckHarness.StartAsync();
        await lab.FaultAsync("zfs-errors", "pve1", ("pool", "tank"));

        var answer = await lab.ChatAsync("is a disk of pve1 dying?");

        Assert.Matches(@"- /dev/sd[ab]: .*0 read, 0 write, \d+ checksum errors in ZFS pool tank", answer);
        Assert.DoesNotContain("none fails", answer, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("why is local-lvm full?")]
    [InlineData("why is local-lvm on pve1 full?")]
    public async Task The_chat_names_what_fills_a_storage_that_each_node_has(string question)
    {
        await using var lab = await CheckHarness.StartAsync();
        await lab.FaultAsync("disk-fill", "local-lvm", OnPve1, ("to-percent", "97"));
        await lab.AdvanceAsync(CheckHarness.ListCycle);

        Assert.Contains("dns (101)", await lab.ChatAsync(question), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_snapshot_on_a_nearly_full_pool_is_planned_with_a_warning()
    {
        await using var lab = await CheckHarness.StartAsync();
        await lab.FaultAsync("disk-fill", "local-lvm", OnPve1, ("to-percent", "97"));
        await lab.AdvanceAsync(CheckHarness.ListCycle);

        Assert.Contains(
            "(97% full). A snapshot grows",
            await lab.Tools.PlanTextAsync("create_snapshot", new { guest = 101, name = "a1" }),
            StringComparison.Ordinal
        );
    }
}
