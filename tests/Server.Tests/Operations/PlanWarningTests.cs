using Jarvis.Server.Tests.Maintenance.Backups;

namespace Jarvis.Server.Tests.Operations;

public sealed class PlanWarningTests
{
    [Fact]
    public async Task A_forced_stop_warns_of_data_loss_and_a_reboot_does_not()
    {
        await using var rig = await ToolRig.StartAsync();

        var stop = await rig.PreviewPlanAsync("stop_vm", new { guest = 104 });
        var reboot = await rig.PreviewPlanAsync("restart_vm", new { guest = 104 });
        var bulk = await rig.PreviewPlanAsync("bulk_guests", new { action = "stop", selector = new { node = "pve1" } });

        Assert.Equal("dataLoss", stop.GetSeverity("Unsaved data will be lost"));
        Assert.Equal("warning", reboot.GetSeverity("unavailable briefly"));
        Assert.Equal("dataLoss", bulk.GetSeverity("Unsaved data will be lost"));
        Assert.Equal("note", bulk.GetSeverity("If one guest fails"));
    }

    [Fact]
    public async Task Rolling_back_to_a_snapshot_and_deleting_it_warn_of_data_loss()
    {
        await using var rig = await ToolRig.StartAsync();
        var snapshot = new { guest = 104, name = "good" };
        await rig.RunAsync("create_snapshot", snapshot);

        var rollback = await rig.PreviewPlanAsync("rollback_snapshot", snapshot);
        var deletion = await rig.PreviewPlanAsync("delete_snapshot", snapshot);

        Assert.Equal("dataLoss", rollback.GetSeverity("since then will be lost"));
        Assert.Equal("warning", rollback.GetSeverity("will be stopped"));
        Assert.Equal("dataLoss", deletion.GetSeverity("cannot be recovered"));
    }

    [Fact]
    public async Task Deleting_and_pruning_backups_warn_of_data_loss()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.PutToProxmoxAsync("/storage/nfs", ("prune-backups", "keep-last=1"));
        var backups = await rig.GetFromProxmoxAsync("/nodes/pve1/storage/nfs/content?content=backup&vmid=101");

        var deletion = await rig.PreviewPlanAsync(
            "delete_backup",
            new { volume = backups[0].GetProperty("volid").GetString() }
        );
        var pruning = await rig.PreviewPlanAsync(
            "backup_guest",
            new
            {
                guest = 101,
                storage = "nfs",
                prune = true,
            }
        );

        Assert.Equal("dataLoss", deletion.GetSeverity("cannot be recovered"));
        Assert.Equal("dataLoss", pruning.GetSeverity("cannot be recovered"));
    }

    [Fact]
    public async Task Deleting_a_guest_without_a_final_backup_warns_of_data_loss()
    {
        await using var rig = await DeletionRig.StartAsync();

        var plan = await rig.PreviewPlanAsync(
            "delete_guest",
            new
            {
                guest = 105,
                confirm_name = "spare",
                final_backup = false,
            }
        );

        Assert.Equal("dataLoss", plan.GetSeverity("cannot be recovered"));
    }

    [Fact]
    public async Task A_rolling_update_passes_on_that_SSH_is_not_set_up()
    {
        await using var rig = await HostRig.StartAsync();
        string[] nodes = ["pve3"];
        rig.Tools.InstallKernel(nodes);

        var plan = await rig.Tools.PreviewPlanAsync("rolling_update", new { nodes, allow_shutdown = true });
        var (_, refusal) = await rig.Tools.CallAsync("rolling_update", new { nodes, reboot = false });

        Assert.Equal("sshNotSetUp", plan.GetWarning("will not be upgraded").GetProperty("cause").GetString());
        Assert.Equal("sshNotSetUp", refusal.GetProperty("cause").GetString());
    }
}
