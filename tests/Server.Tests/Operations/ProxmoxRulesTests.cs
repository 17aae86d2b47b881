namespace Jarvis.Server.Tests.Operations;

/// <summary>Plans allow what Proxmox allows and refuse what it refuses.</summary>
[WithWorkers(WorkerGroups.Incidents)]
public sealed class ProxmoxRulesTests
{
    [Fact]
    public async Task A_new_guest_can_use_an_SDN_network()
    {
        await using var rig = await ToolRig.StartAsync();
        static object CreateArgs(string bridge) =>
            new
            {
                node = "pve1",
                name = "printer",
                template = "local:vztmpl/debian-13-standard_13.1-2_amd64.tar.zst",
                bridge,
            };

        Assert.Contains(
            "bridge guestnet.",
            await rig.PlanTextAsync("create_container", CreateArgs("guestnet")),
            StringComparison.Ordinal
        );
        await rig.AssertRefusedAsync("create_container", CreateArgs("nowhere"), "has no bridge nowhere");
    }

    [Fact]
    public async Task A_VM_with_a_TPM_is_cloned_only_while_stopped()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.PutToProxmoxAsync("/nodes/pve3/qemu/104/config", ("tpmstate0", "local-lvm:1,version=v2.0"));
        await rig.PutToProxmoxAsync("/nodes/pve3/qemu/105/config", ("tpmstate0", "local-lvm:1,version=v2.0"));

        await rig.AssertRefusedAsync("clone_guest", new { guest = 104, name = "copy" }, "TPM state of a running VM");
        Assert.StartsWith(
            "Create a full clone",
            await rig.PlanTextAsync("clone_guest", new { guest = 105, name = "copy" }),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task A_qcow2_disk_with_a_snapshot_is_resized_and_gets_no_other()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.RunInProxmoxAsync("/nodes/pve1/qemu/100/snapshot", ("snapname", "one"));

        await rig.RunAsync(
            "resize_disk",
            new
            {
                guest = 100,
                disk = "scsi0",
                add_gib = 10,
            },
            confirmed: true
        );

        Assert.Contains(
            "size=42G",
            (await rig.GetFromProxmoxAsync("/nodes/pve1/qemu/100/config")).GetProperty("scsi0").GetString(),
            StringComparison.Ordinal
        );
        // "one" and "current".
        Assert.Equal(2, (await rig.GetFromProxmoxAsync("/nodes/pve1/qemu/100/snapshot")).GetArrayLength());
    }

    [Fact]
    public async Task Snapshots_and_rollbacks_that_the_storage_cannot_do_are_refused()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.PutToProxmoxAsync("/nodes/pve1/lxc/101/config", ("mp0", "tank:1,mp=/data"));
        await rig.RunInProxmoxAsync("/nodes/pve1/lxc/101/snapshot", ("snapname", "one"));
        await rig.RunInProxmoxAsync("/nodes/pve1/lxc/101/snapshot", ("snapname", "two"));
        rig.ConfigureAsRoot(103, ("mp0", "/srv/films,mp=/films,size=1G"));

        await rig.AssertRefusedAsync("rollback_snapshot", new { guest = 101, name = "one" }, "Delete two first.");
        await rig.AssertRefusedAsync("create_snapshot", new { guest = 106, name = "one" }, "no container snapshots");
        await rig.AssertRefusedAsync("create_snapshot", new { guest = 103, name = "one" }, "mp0 is the host path");
        await rig.AssertRefusedAsync(
            "resize_disk",
            new
            {
                guest = 103,
                disk = "mp0",
                add_gib = 1,
            },
            "it is the host path"
        );

        await rig.RunAsync("rollback_snapshot", new { guest = 101, name = "two" }, confirmed: true);
        Assert.Equal(
            "running",
            (await rig.GetFromProxmoxAsync("/nodes/pve1/lxc/101/status/current")).GetProperty("status").GetString()
        );
    }

    [Fact]
    public async Task A_Windows_VM_gets_PowerShell_and_no_Linux_commands()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.SetKeywordAsync();
        await rig.RunInProxmoxAsync(
            "/nodes/pve1/qemu",
            ("vmid", "150"),
            ("name", "desk"),
            ("ostype", "win11"),
            ("agent", "1"),
            ("start", "1")
        );
        await rig.AdvanceOneMinuteAsync();

        await rig.AssertRefusedAsync("inspect_guest", new { guest = 150, command = "uptime" }, "it runs Windows");
        var run = await rig.WaitForSuccessAsync(
            await rig.ApproveAsync("execute_in_guest", new { guest = 150, command = "hostname" })
        );

        Assert.Equal("desk", run.GetProperty("result").GetProperty("output").GetString()!.Trim());
        run = await rig.WaitForSuccessAsync(
            await rig.ApproveAsync("execute_in_guest", new { guest = 150, command = "echo Grüße" })
        );
        Assert.Equal("Grüße", run.GetProperty("result").GetProperty("output").GetString()!.Trim());
    }

    [Fact]
    public async Task A_task_that_ends_with_warnings_counts_as_done_and_is_sent_once()
    {
        await using var rig = await ToolRig.StartAsync(WorkerGroups.Monitoring);
        var since = rig.Cluster.Server.Time.GetUtcNow().ToUnixTimeSeconds();
        await rig.FaultAsync("task-warnings", "*");

        var started = await rig.RunAsync("start_vm", new { guest = 105 });
        var backedUp = await rig.RunAsync("backup_guest", new { guest = 101 });
        await rig.AdvanceOneMinuteAsync();

        Assert.All([started, backedUp], run =>
            Assert.Equal("WARNINGS: 1", run.GetProperty("result").GetProperty("exitStatus").GetString())
        );
        Assert.Equal(1, (await rig.GetFromProxmoxAsync($"/nodes/pve3/tasks?vmid=105&since={since}")).GetArrayLength());
        Assert.DoesNotContain(
            (await rig.Cluster.RequestAsync("/api/alerts")).GetProperty("items").EnumerateArray(),
            a => a.GetProperty("kind").GetString() == "backup-failed"
        );
    }

    [Fact]
    public async Task A_node_name_in_the_wrong_case_is_answered_with_the_right_spelling()
    {
        await using var rig = await ToolRig.StartAsync();

        Assert.Contains("pve2", await rig.GetErrorAsync("get_disks", new { node = "PVE2" }), StringComparison.Ordinal);
        await rig.AssertRefusedAsync(
            "migrate_guest",
            new { guest = 105, target_node = "PVE2" },
            "case-sensitive: use pve2"
        );
    }
}
