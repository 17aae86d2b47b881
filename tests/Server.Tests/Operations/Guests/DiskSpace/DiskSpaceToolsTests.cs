using Jarvis.Server.Tests.Automation.Schedules;
using Jarvis.Server.Tests.Consistency;

namespace Jarvis.Server.Tests.Operations.Guests;

[WithWorkers(WorkerGroups.Automation)]
public sealed class DiskSpaceToolsTests
{
    private const long Gib = 1L << 30;

    [Fact]
    [CoversTools("add_space")]
    public async Task Space_is_added_to_the_disk_that_holds_the_file_system()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.RunAsync(
            "add_disk",
            new
            {
                guest = 104,
                size_gib = 10,
                storage = "local-lvm",
            },
            confirmed: true
        );

        var result = (
            await rig.RunAsync(
                "add_space",
                new
                {
                    guest = 104,
                    mount_point = "/data/",
                    add_gib = 5,
                },
                confirmed: true
            )
        ).GetProperty("result");

        Assert.Equal("scsi1", result.GetText("disk"));
        Assert.InRange(result.GetProperty("totalBytes").GetInt64(), 14 * Gib, 15 * Gib);
        Assert.Equal(
            ("80G", "15G"),
            (await GetSizeAsync(rig, "pve3/qemu/104", "scsi0"), await GetSizeAsync(rig, "pve3/qemu/104", "scsi1"))
        );
    }

    [Fact]
    public async Task A_mount_point_of_a_container_grows()
    {
        await using var rig = await ToolRig.StartAsync();
        rig.ConfigureAsRoot(103, ("mp0", "local-lvm:4,mp=/srv/media"), ("mp1", "/mnt/nas,mp=/nas"));
        await rig.AdvanceOneMinuteAsync();

        await rig.RunAsync(
            "add_space",
            new
            {
                guest = 103,
                mount_point = "/srv/media",
                add_gib = 2,
            },
            confirmed: true
        );

        Assert.Equal(
            ("8G", "6G"),
            (await GetSizeAsync(rig, "pve2/lxc/103", "rootfs"), await GetSizeAsync(rig, "pve2/lxc/103", "mp0"))
        );
        await rig.AssertRefusedAsync(
            "add_space",
            new { guest = 103, mount_point = "/nas" },
            "it is the host path /mnt/nas"
        );
        await rig.AssertRefusedAsync("add_space", new { guest = 103, mount_point = "/srv" }, "has no mount point /srv");
    }

    [Fact]
    public async Task A_refusal_changes_nothing()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.FaultAsync("guest-swap-last", "104");
        var before = await rig.GetGuestStatesAsync();

        await rig.AssertRefusedAsync("add_space", new { guest = 104 }, "the partition sda2 (swap) follows sda1");
        await rig.AssertRefusedAsync(
            "add_space",
            new { guest = 102, mount_point = "/none" },
            "no file system is mounted there"
        );
        await rig.AssertRefusedAsync("add_space", new { guest = 105 }, "the VM is not running");

        Assert.Equal(before, await rig.GetGuestStatesAsync());
    }

    [Fact]
    public async Task After_a_failure_in_the_guest_the_next_attempt_uses_the_disk_that_has_grown()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.RunAsync(
            "resize_disk",
            new
            {
                guest = 104,
                disk = "scsi0",
                add_gib = 5,
            },
            confirmed: true
        );
        var fault = await rig.FaultAsync("guest-resize-fails", "104");
        var args = new { guest = 104, add_gib = 5 };

        var failed = await rig.WaitForRunAsync(
            (await rig.CallAsync("add_space", args, confirmed: true)).Answer,
            TimeSpan.FromSeconds(1)
        );
        Assert.Equal("failed", failed.GetText("outcome"));
        Assert.Contains("resize2fs: Permission denied", failed.GetText("why"), StringComparison.Ordinal);

        await rig.Cluster.Simulators[0].RemoveFaultAsync(fault, ToolRig.Cancellation);
        var result = (await rig.RunAsync("add_space", args, confirmed: true)).GetProperty("result");

        Assert.InRange(result.GetProperty("totalBytes").GetInt64(), 81 * Gib, 85 * Gib);
        Assert.Equal("85G", await GetSizeAsync(rig, "pve3/qemu/104", "scsi0"));
    }

    [Fact]
    [CoversTools("get_largest_folders")]
    public async Task The_largest_folders_of_a_running_guest_are_listed()
    {
        await using var rig = await ToolRig.StartAsync();

        var folders = await rig.ReadAsync("get_largest_folders", new { guest = 104 });

        Assert.Equal(
            ["/var/lib/docker", "/var/log", "/usr", "/*"],
            folders.GetProperty("items").EnumerateArray().Select(item => item.GetText("path"))
        );
        Assert.Contains(
            "it is not running",
            await rig.GetErrorAsync("get_largest_folders", new { guest = 105 }),
            StringComparison.Ordinal
        );
    }

    [Fact]
    [CoversTools("reclaim_space")]
    public async Task Reclaiming_reports_the_space_that_the_pool_has_gained()
    {
        await using var rig = await ToolRig.StartAsync();
        var before = await ReadUsedAsync();

        var run = await rig.RunAsync("reclaim_space", new { storage = "local-lvm", node = "pve3" }, confirmed: true);

        var freed = before - await ReadUsedAsync();
        Assert.True(freed > Gib, $"{freed}");
        // The guests keep writing.
        Assert.InRange(run.GetProperty("result").GetProperty("freedBytes").GetInt64(), freed * 0.99, freed * 1.01);
        Assert.Equal(["ci (104) done", "spare (105) excluded"], run.ListTargets());
        await rig.AssertRefusedAsync("reclaim_space", new { storage = "nfs" }, "Only LVM-thin, ZFS and Ceph RBD");

        async Task<long> ReadUsedAsync() =>
            (await rig.GetFromProxmoxAsync("/nodes/pve3/storage/local-lvm/status")).GetProperty("used").GetInt64();
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_schedule_also_trims_a_guest_that_was_not_running_when_it_was_created()
    {
        await using var rig = await ScheduleTestSupport.StartAsync();

        await rig.ScheduleAsync("reclaim_space", new { storage = "local-lvm", node = "pve3" }, rig.InSeconds(300));
        await rig.RunAsync("start_vm", new { guest = 105 });

        var runs = await rig.FinishRunsAsync(1);
        ScheduleTestSupport.AssertSucceeded(runs);
        var run = await rig.Cluster.RequestAsync($"/api/tools/runs/{runs[0].AuditId}");
        Assert.Equal(["ci (104) done", "spare (105) done"], run.ListTargets());
    }

    [Fact]
    public async Task A_VM_that_forbids_commands_is_trimmed_by_its_agent_and_other_tools_name_the_file()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.FaultAsync("guest-exec-disabled", "104");

        var run = await rig.RunAsync("reclaim_space", new { storage = "local-lvm", node = "pve3" }, confirmed: true);

        Assert.Contains("ci (104) done", run.ListTargets());
        Assert.True(run.GetProperty("result").GetProperty("freedBytes").GetInt64() > Gib);
        await rig.AssertRefusedAsync("add_space", new { guest = 104 }, "/etc/sysconfig/qemu-ga");
    }

    private static async Task<string> GetSizeAsync(ToolRig rig, string guest, string slot) =>
        (await rig.GetFromProxmoxAsync($"/nodes/{guest}/config"))
            .GetText(slot)!
            .Split(',')
            .Single(option => option.StartsWith("size=", StringComparison.Ordinal))[5..];
}
