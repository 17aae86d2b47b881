using System.Globalization;
using System.Net;
using Jarvis.Maintenance.Backups;
using Jarvis.Proxmox.Wire;
using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Maintenance.Backups;

public sealed class BackupPreflightTests
{
    [Fact]
    public async Task Pruning_after_a_new_backup_is_not_reported_as_losing_the_newest_one()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.PutToProxmoxAsync("/storage/nfs", ("prune-backups", "keep-last=1"));

        var (_, plan) = await rig.CallAsync(
            "backup_guest",
            new
            {
                guest = 101,
                storage = "nfs",
                prune = true,
            },
            dryRun: true
        );

        Assert.Contains("will then delete", plan.GetRawText(), StringComparison.Ordinal);
        Assert.DoesNotContain("newest backup", plan.GetRawText(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_full_retention_refuses_the_backup_until_pruning_is_approved()
    {
        await using var rig = await ToolRig.StartAsync();
        var before = await ListBackupsAsync(rig, 101);
        await rig.PutToProxmoxAsync("/storage/nfs", ("prune-backups", $"keep-last={before.Count}"));

        await rig.AssertRefusedAsync(
            "backup_guest",
            new { guest = 101, storage = "nfs" },
            $"(the last {before.Count} backups) allows"
        );
        Assert.Contains(
            "Skipped dns (101): Cannot back up dns (101)",
            await rig.PlanTextAsync(
                "bulk_guests",
                new { action = "backup", selector = new { names = new[] { 101, 105 } } }
            ),
            StringComparison.Ordinal
        );
        await rig.AssertRefusedAsync(
            "bulk_guests",
            new { action = "backup", selector = new { node = "pve1" } },
            $"(the last {before.Count} backups) allows"
        );
        var args = new
        {
            guest = 101,
            storage = "nfs",
            prune = true,
        };
        var (status, waiting) = await rig.CallAsync("backup_guest", args);
        Assert.Equal(HttpStatusCode.Accepted, status);
        var approval = waiting.GetProperty("approval");
        Assert.Equal("red", approval.GetProperty("tier").GetString());
        Assert.Equal(
            before[0],
            Assert
                .Single(approval.GetProperty("plan").GetProperty("changes").EnumerateArray())
                .GetProperty("what")
                .GetString()
        );

        await rig.WaitForSuccessAsync((await rig.DecideAsync(approval, new { decision = "approve" })).Answer);

        var after = await ListBackupsAsync(rig, 101);
        Assert.Equal([before[0]], before.Except(after));
        Assert.Equal(before.Count, after.Count);
    }

    [Theory]
    [InlineData("keep-all=1", 0, "")]
    [InlineData("keep-last=2", 2, "06-02T23 06-01T02 05-20T02")]
    [InlineData("keep-daily=2", 2, "06-03T02 06-01T02 05-20T02")]
    [InlineData("keep-daily=2", 2, "06-03T02 06-02T23 05-20T02", 2)]
    [InlineData("keep-last=1,keep-monthly=1", 2, "06-03T02 06-02T23 06-01T02")]
    public void Pruning_is_predicted_with_the_new_backup_in_the_nodes_time_zone(
        string setting,
        int limit,
        string pruned,
        int utcOffset = 0
    )
    {
        static long Parse(string time) =>
            DateTimeOffset.Parse($"2026-{time}:00Z", CultureInfo.InvariantCulture).ToUnixTimeSeconds();
        var backups = "05-20T02 06-01T02 06-02T23 06-03T02"
            .Split(' ')
            .Select(t => new StorageVolume { VolId = t, CTime = Parse(t) });
        var now = Parse("06-03T12");
        var retention = new BackupRetention(setting);

        var selected = retention.SelectPruned(backups, new() { Time = now, LocalTime = now + (utcOffset * 3600) });

        Assert.Equal((limit, pruned), (retention.Limit, string.Join(' ', selected.Select(b => b.VolId))));
    }

    [Fact]
    public async Task A_backup_that_Proxmox_would_interrupt_or_reject_is_refused()
    {
        await using var rig = await ToolRig.StartAsync();
        Assert.Contains(
            "Back up files (106)",
            await rig.PlanTextAsync("backup_guest", new { guest = 106 }),
            StringComparison.Ordinal
        );
        await rig.RunInProxmoxAsync("/nodes/pve3/lxc/106/status/start");

        await rig.AssertRefusedAsync(
            "backup_guest",
            new { guest = 106 },
            "rootfs is on nfs (nfs), which has no container snapshots"
        );
        await rig.AssertRefusedAsync("backup_guest", new { guest = 100, mode = "stop" }, "started HA resource");
        Assert.Contains(
            "will be suspended until the backup finishes",
            await rig.PlanTextAsync("backup_guest", new { guest = 106, mode = "suspend" }),
            StringComparison.Ordinal
        );
        Assert.Contains(
            "Proxmox will suspend files (106)",
            await rig.PlanTextAsync("bulk_guests", new { action = "backup", selector = new { node = "pve3" } }),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task A_container_is_restored_onto_its_original_storage_and_keeps_its_static_address()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.PutToProxmoxAsync("/nodes/pve3/lxc/106/config", ("net0", "name=eth0,bridge=vmbr0,ip=10.0.0.106/24"));
        await rig.RunInProxmoxAsync("/nodes/pve3/vzdump", ("vmid", "106"), ("storage", "nfs"));
        var args = new
        {
            volume = (await ListBackupsAsync(rig, 106))[0],
            node = "pve1",
            new_vmid = 140,
        };

        var plan = await rig.PlanTextAsync("restore_backup", args);
        await rig.RunAsync("restore_backup", args, confirmed: true);

        Assert.Contains("with its disks on nfs.", plan, StringComparison.Ordinal);
        Assert.Contains("cannot take the IP address 10.0.0.106 of files (106)", plan, StringComparison.Ordinal);
        Assert.StartsWith(
            "nfs:",
            (await rig.GetFromProxmoxAsync("/nodes/pve1/lxc/140/config")).GetProperty("rootfs").GetString(),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task A_restore_that_Proxmox_would_reject_is_refused()
    {
        await using var rig = await ToolRig.StartAsync();
        rig.ConfigureAsRoot(106, ("mp0", "/srv/films,mp=/films"));
        await rig.RunInProxmoxAsync("/nodes/pve3/vzdump", ("vmid", "106"), ("storage", "nfs"));
        await rig.PutToProxmoxAsync("/nodes/pve1/qemu/900/config", ("scsi1", "tank:1"));
        await rig.RunInProxmoxAsync("/nodes/pve1/vzdump", ("vmid", "900"), ("storage", "nfs"));

        await rig.AssertRefusedAsync(
            "restore_backup",
            new { volume = (await ListBackupsAsync(rig, 106))[0], node = "pve1" },
            "only root@pam may restore"
        );
        await rig.AssertRefusedAsync(
            "restore_backup",
            new { volume = (await ListBackupsAsync(rig, 900))[0], node = "pve2" },
            "scsi1 was on tank"
        );
    }

    /// <summary>Oldest first.</summary>
    private static async Task<List<string>> ListBackupsAsync(ToolRig rig, int vmid) =>
        [
            .. (await rig.GetFromProxmoxAsync($"/nodes/pve1/storage/nfs/content?content=backup&vmid={vmid}"))
                .EnumerateArray()
                .OrderBy(b => b.GetProperty("ctime").GetInt64())
                .Select(b => b.GetProperty("volid").GetString()!),
        ];
}
